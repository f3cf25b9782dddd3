import { expect, it, onTestFinished, vi } from 'vitest';
import { runReadmeExample } from '../../../scripts/readme-example.ts';

it('the README’s example runs', async () => {
  await runReadmeExample(import.meta.url);
});

it('its example of adding and removing a node runs', async () => {
  const log = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => log.mockRestore());
  await runReadmeExample(import.meta.url, undefined, 'Adding and removing nodes');
  expect(log).toHaveBeenCalledWith(expect.stringContaining('node 1 was removed from cluster "bank"'));
});

it('its example of many groups runs', async () => {
  await runReadmeExample(import.meta.url, undefined, 'Many groups');
});
