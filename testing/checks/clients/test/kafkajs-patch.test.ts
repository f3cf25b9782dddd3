import { createRequire } from 'node:module';
import { expect, it } from 'vitest';

const Runner = createRequire(import.meta.url)('kafkajs/src/consumer/runner.js');

// Many tests disconnect a kafkajs consumer soon after a broker was killed, and rely on testing/patches/kafkajs.patch.
it('a kafkajs consumer that is stopped while it replaces its fetchers starts no new ones', async () => {
  const replacing = Promise.withResolvers<void>();
  const longPoll = Promise.withResolvers<[]>();
  let nodeIds = [1, 2];
  let fetchesAfterStop = 0;
  const debug = (message: string): void => {
    if (message === 'Stopping fetchers...') replacing.resolve();
    // Without the error, the loop would block this process.
    if (message === 'consumer not running, exiting' && ++fetchesAfterStop > 100) throw new Error('endless loop');
  };
  const logger: object = { namespace: () => logger, debug, info() {} };
  const nothing = async (): Promise<void> => {};
  const consumerGroup = {
    connect: nothing,
    joinAndSync: nothing,
    heartbeat: nothing,
    leave: nothing,
    getNodeIds: () => nodeIds,
    async fetch(nodeId: number) {
      if (nodeId === 1) return longPoll.promise;
      nodeIds = [1];
      return [];
    },
  };
  const runner = new Runner({ logger, consumerGroup, instrumentationEmitter: { emit() {} }, onCrash() {} });
  await runner.start();
  await replacing.promise;
  const stopped = runner.stop();
  longPoll.resolve([]);
  await stopped;
  expect(fetchesAfterStop).toBe(0);
});
