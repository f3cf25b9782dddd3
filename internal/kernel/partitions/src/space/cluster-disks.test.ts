import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { ClusterDisks, type ClusterDisksDependencies } from './cluster-disks.ts';

it('a full disk of a follower stops records only until that broker has restarted', async () => {
  const brokers = new Map([[2, { incarnation: 'first' }]]);
  const monitor = { isFull: false, onChange() {}, async measure() {}, report() {} };
  const dependencies = { monitor, store: { state: { brokers } }, clock: createManualClock() };
  const disks = new ClusterDisks(1, dependencies as unknown as ClusterDisksDependencies);
  const report = { brokerId: 2, isFull: true };
  const handle = disks.peerHandler.handle as unknown as (from: number, request: object) => Promise<unknown>;
  await handle(2, { disks: [report] });
  const partition = { registration: { isr: [1, 2] } } as unknown as Parameters<ClusterDisks['admit']>[0];
  expect(disks.admit(partition)).toBe(report);
  brokers.set(2, { incarnation: 'second' });
  expect([disks.admit(partition), disks.mayRefuse]).toEqual([undefined, false]);
});
