import { isCompacted, withoutAborted } from '../records/keyed-records.ts';
import type { SeenRecord } from '../records/seen-records.ts';
import type { CreateInvariant } from './invariant.ts';

/** Followers equal their leader, byte for byte, up to the high watermark; when nothing happens any more that is everything. */
export const replicasAgree: CreateInvariant = (violated) => ({
  name: 'Replicas Agree',
  source: 'Partition: invariant 5',
  onReplicas(replicas) {
    const leader = replicas.find(({ isLeader }) => isLeader);
    if (leader === undefined) return;
    const { partition } = leader;
    for (const { broker, highWatermark, logEndOffset, bytes, records } of replicas) {
      const ends = `${highWatermark} and ${logEndOffset}`;
      if (highWatermark !== leader.highWatermark || logEndOffset !== leader.logEndOffset) {
        const its = `${leader.highWatermark} and ${leader.logEndOffset}`;
        violated(`broker ${broker} ends at ${ends} in ${partition}, its leader ${leader.broker} at ${its}`);
      }
      if (highWatermark !== logEndOffset) violated(`broker ${broker} ends at ${ends} in ${partition}`);
      // Each replica is compacted independently, when it comes to it.
      const isSame = isCompacted(partition)
        ? latestIn(records) === latestIn(leader.records)
        : Buffer.compare(bytes, leader.bytes) === 0;
      if (!isSame) {
        violated(`broker ${broker} has other records of ${partition} than its leader ${leader.broker}`);
      }
    }
  },
});

/** The latest record of each key that has not been deleted or aborted, as text. */
function latestIn(records: readonly SeenRecord[]): string {
  const latest = new Map<string, string>();
  for (const { offset, key, value } of withoutAborted(records)) {
    latest.delete(key);
    if (value !== '') latest.set(key, `${offset} ${value}`);
  }
  return JSON.stringify([...latest]);
}
