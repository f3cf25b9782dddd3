import { expect, it } from 'vitest';
import { sizeOfCluster, type Workload } from './cluster-size.ts';

const week = 7 * 86_400_000;
const load: Workload = { megabytesPerSecond: 200, reads: 1, retentionMs: week, replicas: 3, partitions: 100 };

it('has room for the loss of a broker', () => {
  const size = sizeOfCluster(load);
  // 4.68 cores of work, half of each core, and one broker more.
  expect(size.brokers).toBe(11);
  expect(size.corePercentWithoutOne).toBeLessThanOrEqual(50);
  expect(size.diskBytes * 0.75 * size.brokers).toBeCloseTo(200e6 * 7 * 86_400 * 3, -2);
});

it('has a broker for each replica, however small the load', () => {
  const small = { ...load, megabytesPerSecond: 0.1 };
  expect([1, 2, 3, 5].map((replicas) => sizeOfCluster({ ...small, replicas }).brokers)).toEqual([1, 2, 3, 5]);
  expect(sizeOfCluster({ ...small, partitions: 1_000_000 }).partitionsPerBroker).toBeLessThanOrEqual(100_000);
});
