import { expect, it } from 'vitest';
import { describeOrphans } from './orphaned-replicas.ts';

it('names the brokers that are down and have replicas of a deleted topic', () => {
  const running = new Set([1, 2]);
  expect(describeOrphans(running, [{ replicas: [1, 3] }, { replicas: [3, 2] }])).toMatch(/records: 3; .*orphans/);
  expect(describeOrphans(running, [{ replicas: [1, 2] }])).toBeUndefined();
});
