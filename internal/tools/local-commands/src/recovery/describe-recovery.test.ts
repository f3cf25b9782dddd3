import type { RecoveryReport } from '@streambus/cluster/recovery';
import { expect, it } from 'vitest';
import { describeRecovery } from './describe-recovery.ts';

function textOf(changes: Partial<RecoveryReport>): string {
  const members = { clusterId: 'c', survivors: [1], lostBrokers: [2, 3] };
  const metadata = { lastTerm: 1, lastIndex: 9, uncommittedEntries: 0, deletedTopics: [], topics: [] };
  return describeRecovery({ outcome: 'recovered', report: { ...members, ...metadata, ...changes } });
}

it('prints one reassignment for each replication factor', () => {
  const rest = { isQueue: false, hasRemoteStorage: false, partitions: [] };
  const topics = Object.entries({ a: 3, b: 1, c: 3 }).map(([name, replicas]) => ({ name, replicas, ...rest }));
  expect(textOf({ topics }).match(/reassign .*/g)).toEqual(['reassign --topic a,c --replicas 3 --wait']);
});

it('says whether revocations come from the backup', () => {
  const backup = { savedMs: 0, isNewer: true, providesAccess: true, unknownTopics: ['late'] };
  expect(textOf({})).toMatch(/NO BACKUP WAS COMPARED.*repeat the password changes/s);
  expect(textOf({ backup })).toMatch(/WAS BEHIND.*1970.*are taken from the backup.*late/s);
  expect(textOf({ backup: { ...backup, providesAccess: false } })).toContain('cannot be taken');
});
