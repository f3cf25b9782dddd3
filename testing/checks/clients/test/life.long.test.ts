import { type BrokerProcess, freePort, makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { createTopic } from '../src/wire-calls.ts';
import { type Acknowledged, expectAllStored, startWriter } from './support/writers.ts';

const settings = ['offsets.topic.num.partitions=1', 'log.format=json'];
const recoveryLine = 'recovered a log from its last checkpoint';

it('SIGTERM under load: exit 0, nothing acknowledged is lost, and the next start has nothing to recover; after a kill it has', async () => {
  await using directory = await makeTemporaryDirectory();
  const dataDir = `${directory.path}/data`;
  const port = await freePort();
  const place = { port, topic: 'orders', partitionCount: 3 };
  // A broker that waited for these clients to disconnect would outlast the test.
  const shutdownTimeoutMs = 3_600_000;
  const start = (): Promise<BrokerProcess> =>
    startBrokerProcess({
      dataDir,
      kafkaPort: port,
      settings: [...settings, `shutdown.timeout.ms=${shutdownTimeoutMs}`],
    });
  await using stack = new AsyncDisposableStack();
  let broker = await start();
  stack.defer(() => broker.kill());
  await createTopic(port, place.topic, place.partitionCount);
  const writers = ['one', 'two', 'three'].map((name, index) => stack.use(startWriter('own', place, name, index)));
  for (let round = 0; round < 3; round++) {
    await Promise.all(writers.map((writer) => writer.more(20)));
    expect(await broker.stop(), broker.stderr()).toBe(0);
    expect(broker.stderr()).not.toContain(recoveryLine);
    broker = await start();
  }
  await Promise.all(writers.map((writer) => writer.more(20)));
  await broker.kill();
  broker = await start();
  const acknowledged = new Map<string, readonly Acknowledged[]>();
  for (const writer of writers) acknowledged.set(writer.name, await writer.finish());
  expect(broker.stderr()).toContain(recoveryLine);
  await expectAllStored(place, acknowledged);
});
