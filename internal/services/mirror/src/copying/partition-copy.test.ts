import { silentLogger } from '@streambus/runtime';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { PartitionCopy } from './partition-copy.ts';

it('skips to the start of an empty source only if no batch can lie across it', () => {
  const skipped: number[] = [];
  const copied = { kind: 'copied', endOffset: 0, sizeBytes: 0 };
  const partition = {
    topic: 't',
    partition: 0,
    logEndOffset: 0,
    earliestOffset: 0,
    logStartOffset: 0,
    highWatermark: 0,
    lastStableOffset: 0,
    settings: {},
    whenAcknowledged: async () => {},
    copies: {
      endTransactions: () => copied,
      skipTo(offset: number) {
        skipped.push(offset);
        return copied;
      },
    },
  };
  const store = { state: { topics: new Map() } } as never;
  const parts = { clock: createManualClock(), random: createSeededRandom(1), logger: silentLogger, store };
  const copy = new PartitionCopy(partition as never, '', parts);
  const respond = (highWatermark: number): void => {
    const response = {
      errorCode: 0,
      records: null,
      lastStableOffset: 28,
      highWatermark,
      divergingEpoch: { endOffset: -1 },
    };
    copy.take(response as never, 0, true);
  };
  copy.limit({ start: 28, end: 29 });
  respond(29);
  expect(skipped).toEqual([]);
  respond(28);
  expect(skipped).toEqual([28]);
});
