import { nodePorts } from '@streambus/client/parts';
import { expect, it } from 'vitest';
import { logLevel } from '../src/index.ts';
import { createKafka } from '../src/kafka.ts';
import { payloadsOf, useBroker } from './support/use-broker.ts';

const clients = useBroker({ groupMinSessionTimeoutMs: 100 });

/** A client whose clock can jump, as that of a process which was frozen. */
function withJumps() {
  const { clock, random, dial } = nodePorts(undefined);
  const errors: string[] = [];
  let jumpedMs = 0;
  const kafka = createKafka(
    {
      brokers: [clients.broker.bootstrap],
      logLevel: logLevel.ERROR,
      logCreator: () => (entry) => errors.push(entry.log.message),
    },
    { clock: { ...clock, monotonicMs: () => clock.monotonicMs() + jumpedMs }, random, dial },
  );
  const jump = (byMs: number): void => {
    jumpedMs += byMs;
  };
  return { kafka, errors, jump };
}

it('a handler that never ends gives up its partition, and its member returns when it does end', async () => {
  const testTopic = await clients.broker.topic();
  await testTopic.send('a');
  const { kafka, errors, jump } = withJumps();
  const stuck = await clients.consumer(testTopic.name, { heartbeatInterval: 20, sessionTimeout: 1000 }, kafka);
  const [heartbeats, joins] = [payloadsOf(stuck, 'HEARTBEAT'), payloadsOf(stuck, 'GROUP_JOIN')];
  const [started, released, moved] = [Promise.withResolvers(), Promise.withResolvers<void>(), Promise.withResolvers()];
  await stuck.run({ eachMessage: () => Promise.resolve(started.resolve(true)).then(() => released.promise) });
  await started.promise;
  jump(60_001);
  await expect.poll(() => errors).toEqual([expect.stringContaining('for 60000 ms (rebalanceTimeout)')]);
  const before = { heartbeats: heartbeats.length, joins: joins.length };
  const other = await clients.consumer(testTopic.name, { heartbeatInterval: 20 });
  await other.run({ eachMessage: async ({ message }) => moved.resolve(String(message.value)) });
  expect(await moved.promise).toBe('a');
  expect({ heartbeats: heartbeats.length, joins: joins.length }).toEqual(before);
  released.resolve();
  await expect.poll(() => joins.length).toBeGreaterThan(before.joins);
});

it('a handler that calls heartbeat keeps its partition beyond rebalanceTimeout', async () => {
  const testTopic = await clients.broker.topic();
  await testTopic.send('a');
  const { kafka, errors, jump } = withJumps();
  const consumer = await clients.consumer(testTopic.name, { heartbeatInterval: 20 }, kafka);
  const [joins, commits] = [payloadsOf(consumer, 'GROUP_JOIN'), payloadsOf(consumer, 'COMMIT_OFFSETS')];
  await consumer.run({
    async eachMessage({ heartbeat }) {
      for (let left = 4; left > 0; left--) {
        jump(20_000);
        await heartbeat();
      }
    },
  });
  await expect.poll(() => commits).toHaveLength(1);
  expect({ errors, joins: joins.length }).toEqual({ errors: [], joins: 1 });
});

it('isRunning is false once the session may have expired, before any timer has fired', async () => {
  const testTopic = await clients.broker.topic();
  await testTopic.send('a');
  const { kafka, jump } = withJumps();
  const consumer = await clients.consumer(testTopic.name, {}, kafka);
  const seen: boolean[] = [];
  await consumer.run({
    async eachBatch({ isRunning, resolveOffset }) {
      seen.push(isRunning());
      jump(30_000);
      seen.push(isRunning());
      resolveOffset('0');
    },
  });
  await expect.poll(() => seen).toEqual([true, false]);
});
