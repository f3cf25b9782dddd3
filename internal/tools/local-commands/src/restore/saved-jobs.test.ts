import { expect, it } from 'vitest';
import { requireCapacity } from './saved-jobs.ts';

it('refuses jobs that exceed the memory limit of the process', () => {
  expect(() => requireCapacity('mails', 300_000, 150e6, 2 ** 29)).toThrow('may use 512 MiB');
  expect(() => requireCapacity('mails', 300_000, 150e6, 2 ** 30)).not.toThrow();
});
