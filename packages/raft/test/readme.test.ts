import { expect, it, vi } from 'vitest';
import { runReadmeExample } from '../../../scripts/readme-example.ts';

it('the example in README.md runs', () => runReadmeExample(import.meta.url));

it('its example under “Test your own storage” runs', async () => {
  using log = vi.spyOn(console, 'log').mockReturnValue();
  await runReadmeExample(import.meta.url, undefined, 'Test your own storage');
  expect(log).toHaveBeenCalledWith(expect.stringMatching(/^ok Compaction/));
});

it('its example of compaction and membership changes runs', async () => {
  await import('./examples/compaction-and-membership.ts');
});
