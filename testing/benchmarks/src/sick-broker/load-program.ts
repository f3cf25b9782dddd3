/*
 * load-program.ts BOOTSTRAP NAME: sends the planned time of each tick, and prints "PLANNED ARRIVED" when it has read it
 * back, both as Unix time in milliseconds. It prints "failed REASON" for a send that fails.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { jetstream } from '@nats-io/jetstream';
import { connect as connectNats } from '@nats-io/transport-node';
import { connect } from '../clients/streambus-package.ts';
import { partitionIndexes, partitions, tickMs } from './plan.ts';

type Send = (planned: string, partition: number) => Promise<unknown>;

const [bootstrap = '', name = ''] = process.argv.slice(2);
const arrived = (planned: unknown): void => console.log(`${planned} ${Date.now()}`);

function startRecords(cluster = connect(bootstrap)): Send {
  void (async () => {
    for await (const { value } of cluster.read(name, { group: name })) arrived(value);
  })();
  return (value, partition) => cluster.send(name, { partition, value });
}

/** Only the topic with three replicas is read back. */
async function startTwoTopics(): Promise<Send> {
  const cluster = connect(bootstrap);
  const pair = `${name}-pair`;
  await cluster.admin.createTopic(pair, { partitions, replicationFactor: 2 });
  const send = startRecords(cluster);
  return (value, partition) => Promise.all([send(value, partition), cluster.send(pair, { partition, value })]);
}

async function startJobs(): Promise<Send> {
  const cluster = connect(bootstrap);
  const queues = partitionIndexes.map((index) => cluster.queue(`${name}-${index}`));
  for (const queue of queues) await queue.work({ concurrency: 10 }, ({ data }) => arrived(data)).ready;
  return async (planned, partition) => queues[partition]?.add(planned);
}

/** By default, a publish waits for 5 s, and a consumer repeats a lost pull after two missed heartbeats of 15 s. */
async function startNats(isTuned: boolean): Promise<Send> {
  const connection = await connectNats({ servers: bootstrap.split(','), noRandomize: true });
  const streams = jetstream(connection, isTuned ? { timeout: 1000 } : {});
  for (const index of partitionIndexes) {
    const consumer = await streams.consumers.get(`${name}-${index}`, name);
    await consumer.consume({
      ...(isTuned && { expires: 1000 }),
      callback(message) {
        arrived(message.string());
        message.ack();
      },
    });
  }
  // Unlike a Kafka client, this one leaves retries to the application.
  const send: Send = (planned, partition) =>
    streams
      .publish(`${name}-${partition}`, planned, { msgID: planned })
      .catch(() => sleep(100).then(() => send(planned, partition)));
  return send;
}

const starts: Readonly<Record<string, () => Send | Promise<Send>>> = {
  client: startRecords,
  'two-topics': startTwoTopics,
  jobs: startJobs,
};
const send = await (starts[name]?.() ?? startNats(name !== 'nats'));
for (let tick = Math.ceil(Date.now() / tickMs); ; tick++) {
  await sleep(Math.max(0, tick * tickMs - Date.now()));
  send(`${tick * tickMs}`, tick % partitions).catch((error: unknown) => console.log(`failed ${error}`));
}
