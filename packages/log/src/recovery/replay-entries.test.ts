import { readFileIfPresent, replaceFile } from '@streambus/runtime';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { segmentFileName } from '../context/segment-name.ts';
import { type Checkpoint, encodeCheckpoint } from './checkpoint.ts';
import { byLog, type FoundEntry, restoreLog, withoutObsolete } from './replay-entries.ts';

function entry(sequence: number, log: string, position: number, sizeBytes: number, obsoleteUpTo = 0): FoundEntry {
  const chunks = [new Uint8Array(sizeBytes).fill(sequence)];
  return { id: 'journal', sequence, name: Buffer.from(log), baseOffset: 0, position, sizeBytes, chunks, obsoleteUpTo };
}

it('drops the earlier entries of only the truncated log, as in the example of restoreJournal', () => {
  const [ofB, afterTruncation] = [entry(3, 'b', 0, 80), entry(5, 'a', 100, 40, 4)];
  const logs = byLog([entry(3, 'a', 50, 50), ofB, entry(4, 'a', 100, 100), afterTruncation]);
  expect([...logs.values()].map(withoutObsolete)).toEqual([[afterTruncation], [ofB]]);
});

const segment = { baseOffset: 10, sizeBytes: 0, endOffset: 10, maxTimestampMs: -1, createdMs: 0, lastAppendMs: 0 };
const listed = { format: 'test', startOffset: 0, syncedInOrder: true, resetting: false, segments: [segment] };

interface Replay {
  /** The segment, with a digit for each byte. */
  readonly file?: string;
  readonly checkpoint?: Partial<Checkpoint>;
  readonly doubt?: 'truncated' | 'replaced';
  readonly deletedUpTo?: number;
}

it.each<[Replay, string | undefined, number]>([
  [{ file: '99999999' }, '91129339', 0],
  [{ file: '9' }, '9112033', 0],
  [{ file: '99999', checkpoint: { journal: { id: 'journal', upTo: 1 } } }, '9992933', 0],
  [{ file: '99999', checkpoint: { journal: { id: 'other', upTo: 9 } } }, '9112933', 0],
  [{ file: '9', checkpoint: { resetting: true } }, '9', 0],
  [{ file: '9', checkpoint: { segments: [{ ...segment, revision: 1 }] } }, '9', 0],
  [{ file: '9', checkpoint: { segments: [{ ...segment, baseOffset: 20 }] } }, '9', 0],
  [{ file: '99999', doubt: 'truncated' }, '9112933', 0],
  [{ file: '9999', doubt: 'truncated' }, '9999', 3],
  [{ file: '91009', doubt: 'replaced', checkpoint: { segments: [] } }, '9112933', 0],
  [{ file: '91199', doubt: 'replaced' }, '91199', 3],
  [{ file: '9112939', doubt: 'replaced' }, '9112939', 3],
  [{ deletedUpTo: 9 }, undefined, 3],
  [{ deletedUpTo: 10 }, undefined, 0],
])(
  'a replay into %j durably leaves %s, and keeps %i entries',
  async ({ file, checkpoint, doubt, deletedUpTo }, after, kept) => {
    const disk = createMemoryDisk({ directories: ['/a'] });
    const path = `/a/${segmentFileName(10)}`;
    await replaceFile(disk, '/a/log-checkpoint', encodeCheckpoint({ ...listed, ...checkpoint }).bytes);
    if (file) await replaceFile(disk, path, Uint8Array.from(file, Number));
    if (deletedUpTo) await replaceFile(disk, `/a/${segmentFileName(deletedUpTo)}.deleted`, new Uint8Array(0));
    const entries = [entry(1, 'a', 1, 2), entry(2, 'a', 3, 1), entry(3, 'a', 5, 2)].map((one) => ({
      ...one,
      baseOffset: 10,
    }));
    const { unfound } = await restoreLog(disk, '/a', entries, doubt);
    disk.crash('unsynced');
    expect([(await readFileIfPresent(disk, path))?.join(''), unfound.length]).toEqual([after, kept]);
  },
);

it('writes each entry to its own segment, and keeps those of all missing ones', async () => {
  const disk = createMemoryDisk({ directories: ['/a'] });
  const paths = [1, 3].map((baseOffset) => `/a/${segmentFileName(baseOffset)}`);
  for (const path of paths) await replaceFile(disk, path, new Uint8Array(0));
  const entries = [1, 2, 3, 4].map((baseOffset) => ({ ...entry(baseOffset, 'a', 0, 2), baseOffset }));
  expect(await restoreLog(disk, '/a', entries)).toEqual({ bytes: 4, unfound: [entries[1], entries[3]] });
  expect(await Promise.all(paths.map(async (path) => (await readFileIfPresent(disk, path))?.join('')))).toEqual([
    '11',
    '33',
  ]);
});
