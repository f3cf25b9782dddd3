import { expect, it, onTestFinished, vi } from 'vitest';
import { runReadmeExample } from '../../../scripts/readme-example.ts';

it.each([
  ['', [42, 'counters/visits']],
  ['Test with a failing bucket', [2, 'attempts']],
])('the example under “%s” of README.md prints %j', async (heading, printed) => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => log.mockRestore());
  await runReadmeExample(import.meta.url, undefined, heading);
  expect(log.mock.calls).toEqual([printed]);
});
