import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@streambus/client';
import type { ProtocolClient } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { expect } from 'vitest';
import { mirrorCalls } from './mirror-calls.ts';

export const config = { offsetsTopicNumPartitions: 1 };

export const lostRecords = expect.stringContaining('the source cluster has lost records');

export async function start(dir: string, port = 0, more = {}) {
  const broker = await startBroker({ storage: { dir }, config: { ...config, ...more }, port });
  const client = connect(broker.bootstrap);
  return {
    client,
    bootstrap: broker.bootstrap,
    port: broker.kafkaAddress.port,
    async send(topic: string, ...values: readonly string[]) {
      for (const value of values) await client.send(topic, { key: 'key', value });
    },
    async [Symbol.asyncDispose]() {
      await client[Symbol.asyncDispose]();
      await broker.close();
    },
  };
}

/** Mirrors three records. @returns the mirror, and a snapshot of the source's data directory with only the first one */
export async function copyBeyondSnapshot(client: ProtocolClient, root: string, topic: string, settings = {}) {
  const [data, snapshot] = [join(root, 'data'), join(root, 'snapshot')];
  {
    await using source = await start(data);
    await source.client.admin.createTopic(topic, { partitions: 1, config: settings });
    await source.send(topic, 'shared');
  }
  cpSync(data, snapshot, { recursive: true });
  await using source = await start(data);
  await source.send(topic, 'lost 1', 'lost 2');
  const mirror = mirrorCalls(client, topic);
  await mirror.create(source.bootstrap, topic, { groups: topic });
  await mirror.whenMissing();
  return { mirror, snapshot, port: source.port };
}
