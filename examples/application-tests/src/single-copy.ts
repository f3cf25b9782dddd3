import assert from 'node:assert/strict';
import type { RunningCluster } from 'streambus/testing';
import { createKafka } from './clients.ts';
import { example } from './example.ts';

export const singleCopy = example<{ readonly acks: number }, RunningCluster>({
  title: 'a confirmed payment outlives the leader (partition, kill)',

  right: { acks: -1 },

  // The leader confirms before another broker has the record.
  wrong: { acks: 1 },

  async check(cluster, { acks }) {
    await using payments = await cluster.topic();
    await cluster.moveLeader(payments.name, 0, 1);
    const producer = createKafka(cluster.bootstrap, { retry: { retries: 20 } }).producer({ idempotent: acks === -1 });
    await producer.connect();
    try {
      // Clients still reach the leader.
      cluster.partition([1], [2, 3]);
      const confirmed = producer.send({ topic: payments.name, acks, messages: [{ value: '9.50' }] });
      // biome-ignore lint/style/noRestrictedGlobals: an application has no Clock port.
      await Promise.race([confirmed, new Promise((resolve) => setTimeout(resolve, 2_000))]);
      await cluster.kill(1);
      await confirmed;
      assert.equal((await payments.records()).length, 1);
    } finally {
      await producer.disconnect();
      cluster.heal();
      await cluster.restart(1);
    }
  },
});
