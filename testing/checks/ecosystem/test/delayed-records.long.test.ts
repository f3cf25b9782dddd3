import { runProgram, skipMissing } from '@streambus-testing/harness';
import kafkajs from 'kafkajs';
import { startBroker, type TestBroker } from 'streambus/testing';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type ClientCommand, javaCommand, pythonCommand } from '../src/index.ts';

const clients: readonly { readonly name: string; prepare(): Promise<ClientCommand> }[] = [
  { name: 'Java', prepare: () => javaCommand('DelayedRecords', 'clients.xml', '-Dkafka.version=4.4.0') },
  { name: 'Python', prepare: () => pythonCommand('delayed_records.py', 'newest.txt') },
];
let broker: TestBroker;

beforeAll(async () => {
  broker = await startBroker();
});

afterAll(() => broker?.close());

it.for(clients)('$name sends a record that is due later', async ({ name, prepare }, context) => {
  const { command, parameters, environment } = await prepare().catch((thrown) => skipMissing(context, thrown));
  const admin = new kafkajs.Kafka({ brokers: [broker.bootstrap], logLevel: 0 }).admin();
  await admin.connect();
  const configEntries = [{ name: 'streambus.delay.enable', value: 'true' }];
  await admin.createTopics({ topics: [{ topic: name, numPartitions: 1, configEntries }] });
  await admin.disconnect();
  const options = environment === undefined ? {} : { environment };
  const { stdout, stderr } = await runProgram(command, [...parameters, broker.bootstrap, name], options);
  expect(stdout.toString().trim(), stderr).toBe('now later');
});
