import { promiseHooks } from 'node:v8';
import { apis, createProtocolClient, encodeRecordBatch } from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk, createMemoryNetwork } from '@streambus/runtime/testing';
import { makeBrokerConfig } from '@streambus/settings';
import { expect, it } from 'vitest';
import { runBroker } from '../src/broker/start.ts';

const requestCount = 100;
/** Enough to fill a block in each of 100 segments. */
const rounds = 60;

/** The source that a produce request passes through in the broker. */
const brokerSource = /packages[\\/](log|replication|server)[\\/]|internal[\\/]kernel[\\/]/;

/** Sends requests with one record each at once, to the partitions in turn. @returns the broker's work per request */
async function costWith(partitions: number): Promise<Record<string, number>> {
  const clock = createManualClock();
  const network = createMemoryNetwork({ clock });
  const written: string[] = [];
  const disk = createMemoryDisk({
    directories: ['/data'],
    blockBytes: 4096,
    beforeOperation: ({ kind, path }) => void (kind === 'write' && written.push(path)),
  });
  const address = { host: '127.0.0.1', port: 9092 };
  const config = makeBrokerConfig({ dataDir: '/data', kafkaListen: address, adminListen: undefined });
  const broker = await clock.until(runBroker(config, { logger: silentLogger, clock, network, disk }));
  const client = createProtocolClient(await clock.until(network.connect(address, { timeoutMs: 1000 })), {
    clientId: 'test',
    clock,
  });
  const produceAll = async (valueBytes: number): Promise<number[]> => {
    const calls = Array.from({ length: requestCount }, (_, at) => {
      const records = encodeRecordBatch([{ value: new Uint8Array(valueBytes) }], { timestamp: clock.wallTimeMs() });
      const topicData = [{ name: 'small', partitionData: [{ index: at % partitions, records }] }];
      return client.call(apis.produce, 9, { acks: -1, timeoutMs: 30_000, topicData });
    });
    const responses = await clock.until(Promise.all(calls));
    return responses.map(({ responses }) => responses[0]?.partitionResponses[0]?.errorCode ?? -1);
  };
  try {
    const topics = [{ name: 'small', numPartitions: partitions, replicationFactor: 1, assignments: [], configs: [] }];
    await clock.until(client.call(apis.createTopics, 7, { topics, timeoutMs: 30_000, validateOnly: false }));
    // The first records create the segments and the journal, and fill the first block of each segment.
    await produceAll(4096);
    await produceAll(1);
    written.length = 0;
    let promises = 0;
    const stop = promiseHooks.onInit(() => {
      const creator = new Error().stack?.split('\n').find((line, at) => at > 1 && /[\\/]/.test(line));
      if (brokerSource.test(creator ?? '')) promises++;
    });
    const errors = await produceAll(10).finally(() => stop());
    for (let round = 1; round < rounds; round++) errors.push(...(await produceAll(10)));
    expect(errors).toEqual(Array(rounds * requestCount).fill(0));
    const writes = (pattern: RegExp): number => written.filter((path) => pattern.test(path)).length / errors.length;
    return {
      promises: promises / requestCount,
      segmentWrites: writes(/topics.*\.log$/),
      journalWrites: writes(/journal/),
    };
  } finally {
    client.close();
    await clock.until(broker.close());
  }
}

it.each([
  { partitions: 1, promises: 4.5, segmentWrites: 0.01, journalWrites: 0.01 },
  { partitions: 100, promises: 4.5, segmentWrites: 0.02, journalWrites: 0.01 },
])('a request for one of $partitions partitions costs few promises and writes', async ({ partitions, ...bounds }) => {
  const cost = await costWith(partitions);
  for (const [name, bound] of Object.entries(bounds)) {
    expect(cost[name], name).toBeGreaterThan(0);
    expect(cost[name], name).toBeLessThanOrEqual(bound);
  }
});
