import { makeTemporaryDirectory, skipMissing } from '@streambus-testing/harness';
import { expect, it, type TestContext } from 'vitest';
import { ClientProgram, javaCommand, startApacheKafka } from '../src/index.ts';
import { Comparison, type OpenReader, openClientReader } from './visibility/comparison.ts';
import { generateHistory } from './visibility/history.ts';
import { countSituations } from './visibility/model.ts';

const histories = Array.from({ length: 40 }, (_, at) => generateHistory(at + 1));

async function prepareJavaReader(context: TestContext): Promise<OpenReader> {
  const command = await javaCommand('CommittedReader', 'clients.xml', '-Dkafka.version=4.4.0').catch((thrown) =>
    skipMissing(context, thrown),
  );
  return (bootstrap) => {
    const program = new ClientProgram(command, bootstrap);
    return {
      name: 'Java',
      read: (topic, partition, fromOffset) => program.ask(topic, partition, fromOffset),
      [Symbol.asyncDispose]: () => program[Symbol.asyncDispose](),
    };
  };
}

it('the client gets the records of the model from the local log, a mirror, remote storage and a restore', async () => {
  const few = [1, 4, 5, 10].map(generateHistory);
  expect(Object.entries(countSituations(few)).filter(([, count]) => count === 0)).toEqual([]);
  await new Comparison(few, [openClientReader]).compareStreamBus();
});

it("Java's consumer and the client get the records of the model from Apache Kafka, and from its mirror", async (context) => {
  const comparison = new Comparison(histories, [await prepareJavaReader(context), openClientReader]);
  await using directory = await makeTemporaryDirectory();
  const settings = { 'transaction.state.log.num.partitions': 1 };
  await using kafka = await startApacheKafka({ directory: directory.path, count: 1, settings }).catch((thrown) =>
    skipMissing(context, thrown),
  );
  await comparison.compareKafka(kafka.bootstrap);
  console.info(countSituations(histories), comparison.counts);
}, 900_000);

it('they get the same records from the local log, a mirror, remote storage and a restore', async (context) => {
  const comparison = new Comparison(histories, [await prepareJavaReader(context), openClientReader]);
  await comparison.compareStreamBus();
  console.info(comparison.counts);
}, 900_000);
