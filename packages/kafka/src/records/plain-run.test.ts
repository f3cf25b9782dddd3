import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodeRecordBatch, type RecordInput } from './encode-batch.ts';
import { type PlainRun, readPlainRun } from './plain-run.ts';
import { createRecordCursor } from './record-cursor.ts';
import { recordSection } from './records.ts';

const contents = fc.option(fc.uint8Array({ maxLength: 300 }), { nil: null });
const records: fc.Arbitrary<RecordInput> = fc.record({
  key: contents,
  value: contents,
  timestamp: fc.integer({ min: 0, max: 2 ** 40 }),
  headers: fc.oneof(
    { weight: 5, arbitrary: fc.constant([]) },
    fc.array(fc.record({ key: fc.string(), value: contents }), { maxLength: 2 }),
  ),
});

/** How far the careful walk comes among records without headers, and what it finds there. */
function carefulRun(section: Uint8Array, requireKeys: boolean): PlainRun {
  const cursor = createRecordCursor(section);
  const deltas: number[] = [];
  let end = 0;
  try {
    while (cursor.next()) {
      const isPlain = cursor.headerCount === 0 && cursor.offsetDelta === deltas.length;
      if (!isPlain || (requireKeys && cursor.keyBytes < 0)) break;
      deltas.push(cursor.timestampDelta);
      end = cursor.end;
    }
  } catch {
    // What is broken ends the run.
  }
  return { end, count: deltas.length, latestDelta: Math.max(...deltas), earliestDelta: Math.min(...deltas) };
}

describe('the fast walk over records', () => {
  it('finds what the careful one finds as far as it comes, whatever the bytes are', async () => {
    const property = fc.property(
      fc.array(records, { minLength: 1, maxLength: 200 }),
      fc.array(fc.record({ place: fc.nat(), byte: fc.nat({ max: 255 }) }), { maxLength: 3 }),
      fc.boolean(),
      (batch, changes, requireKeys) => {
        const section = Uint8Array.from(recordSection(encodeRecordBatch(batch)));
        for (const { place, byte } of changes) section[place % section.length] = byte;
        const fast = readPlainRun(section, requireKeys);
        expect(carefulRun(section.subarray(0, fast.end), requireKeys)).toEqual(fast);
        expect(carefulRun(section, requireKeys).end).toBeGreaterThanOrEqual(fast.end);
      },
    );
    await fc.assert(property, { numRuns: 300 });
  });

  it('takes records as they usually come, up to the largest that it knows', () => {
    for (const bytes of [0, 1, 63, 64, 100, 8191, 8192, 1_000_000]) {
      const record = { key: 'key', value: new Uint8Array(bytes) };
      const timestamps = [5000, 4000, 100_005_000, 5001];
      const section = recordSection(encodeRecordBatch(timestamps.map((timestamp) => ({ ...record, timestamp }))));
      const found = { end: section.length, count: 4, latestDelta: 100_000_000, earliestDelta: -1000 };
      expect(readPlainRun(section, true)).toEqual(found);
    }
  });

  it('leaves records with headers, of another place and without a key to the careful one', () => {
    const withHeader = recordSection(encodeRecordBatch([{ value: 'v', headers: [{ key: 'h', value: 'v' }] }]));
    expect(readPlainRun(withHeader, false).count).toBe(0);
    const first = recordSection(encodeRecordBatch([{ value: 'v' }]));
    expect(readPlainRun(Buffer.concat([first, first]), false)).toMatchObject({ count: 1, end: first.length });
    expect(readPlainRun(first, true).count).toBe(0);
    expect(readPlainRun(first.subarray(0, -1), false).count).toBe(0);
  });
});
