import { expect, it } from 'vitest';
import { byLog, type FoundEntry, withoutObsolete } from './replay-entries.ts';

function entry(sequence: number, log: string, position: number, sizeBytes: number, obsoleteUpTo = 0): FoundEntry {
  const chunks = [new Uint8Array(sizeBytes)];
  return { id: 'journal', sequence, name: Buffer.from(log), baseOffset: 0, position, sizeBytes, chunks, obsoleteUpTo };
}

it('drops the earlier entries of only the truncated log, as in the example of restoreJournal', () => {
  const [ofB, afterTruncation] = [entry(3, 'b', 0, 80), entry(5, 'a', 100, 40, 4)];
  const logs = byLog([entry(3, 'a', 50, 50), ofB, entry(4, 'a', 100, 100), afterTruncation]);
  expect([...logs.values()].map(withoutObsolete)).toEqual([[afterTruncation], [ofB]]);
});
