import { dispatchToPeerHandlers, type PeerHandler } from '@streambus/broker-api';
import { createCompression, decodeRecords, encodeRecordBatch } from '@streambus/kafka';
import { openPartition, soleReplica } from '@streambus/replication';
import { silentLogger } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { testSettings } from '../../../test/settings.ts';
import { appendBatch, produceForBroker } from './append-batch.ts';

type Services = Parameters<typeof appendBatch>[0];

const topic = 'dlq.jobs';
const signal = new AbortController().signal;

const settings = testSettings({
  log: { segmentBytes: 1_000_000, indexIntervalBytes: 4096 },
  maxMessageBytes: 1000,
  timestampAfterMaxMs: 3_600_000,
});

it('writes to a dead-letter queue that another broker leads, and learns of its refusals', async () => {
  const disk = createMemoryDisk({ directories: ['/data'] });
  const { partition } = await openPartition(
    { topic, partition: 0, brokerId: 2, folder: '/data/0', settings },
    { disk, clock: nodeClock, logger: silentLogger, compression: createCompression() },
  );
  partition.becomeLeader(soleReplica(2, 0));
  const state = { topics: new Map([[topic, { partitions: [{ leader: 2 }] }]]) };
  let refusal: string | undefined;
  const hooks = { admitFromBroker: async () => refusal };
  const leader = { hooks, store: { state }, partitions: { lookup: () => ({ kind: 'leading', partition }) } };
  const served = dispatchToPeerHandlers([produceForBroker(leader as unknown as Services) as unknown as PeerHandler]);
  const sender = {
    store: { state },
    partitions: { lookup: () => ({ kind: 'absent' }) },
    peers: {
      call: async (to: number, chunks: readonly Uint8Array[]) => {
        expect(to).toBe(2);
        return Buffer.concat(await served(1, Buffer.concat(chunks), signal));
      },
    },
  } as unknown as Services;
  const batchOf = (value: string) => encodeRecordBatch([{ value }], { timestamp: nodeClock.wallTimeMs() });
  expect(await appendBatch(sender, topic, 0, batchOf('lost'), signal)).toBe('NONE');
  expect(await appendBatch(sender, topic, 0, batchOf('x'.repeat(2000)), signal)).toBe('MESSAGE_TOO_LARGE');
  refusal = 'POLICY_VIOLATION';
  expect(await appendBatch(sender, topic, 0, batchOf('no room'), signal)).toBe('POLICY_VIOLATION');
  const { chunks } = await partition.read({ fromOffset: 0, maxBytes: 1000, minOneBatch: true });
  const values = chunks.flatMap((chunk) =>
    [...decodeRecords(chunk)].map(({ value }) => String(value && Buffer.from(value))),
  );
  expect(values).toEqual(['lost']);
});
