import { crc32c, encodeRecordBatch } from '@streambus/kafka';
import type { Topic } from '../model/ledger.ts';

const blockBytes = 4096;
/** The headers of a journal group, of its entry, of a batch and of a record without a key, before the record's value. */
const headerBytes = 32 + 28 + 61 + 8;

/**
 * A value that looks like a group of the journal from the second block of its own group on, as long as its record is alone
 * there. The group would overwrite the first batch of a partition, and release everything that the journal has.
 */
export function imitateJournalGroup(prefix: string, own: Topic, victim: Topic): Buffer {
  const batch = encodeRecordBatch([{ value: 'forged ' }], { baseOffset: 0, partitionLeaderEpoch: 0, timestamp: 0 });
  const value = Buffer.alloc(blockBytes + 300);
  value.write(prefix);
  value.set(encodeGroup(logNameOf(victim), batch), blockBytes - headerBytes - logNameOf(own).length);
  return value;
}

/** A group as packages/log/src/journal/journal-format.ts has it, by a producer that lacks the journal's secret. */
function encodeGroup(name: string, batch: Uint8Array): Buffer {
  const group = Buffer.concat([Buffer.alloc(32 + 28), Buffer.from(name), batch]);
  group.write('SBJ1', 4);
  group.writeUInt32BE(group.length, 8);
  group.writeUInt32BE(1, 12);
  group.writeBigInt64BE(2n ** 40n, 16);
  group.writeBigInt64BE(2n ** 39n, 24);
  group.writeUInt32BE(batch.length, 32);
  group.writeUInt32BE(name.length, 32 + 24);
  group.writeUInt32BE(crc32c(group.subarray(4)), 0);
  return group;
}

/** It has the same length for all partitions below 10. */
function logNameOf({ name, topicId }: Topic): string {
  return `${name}/${topicId}/0`;
}
