import { skipMissing } from '@streambus-testing/harness';
import { type RunningCluster, startCluster } from 'streambus';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ClientProgram, MissingError, type RegistryClient, registryClients } from '../src/index.ts';

const runs = new Map<RegistryClient, Promise<void>>();
let cluster: RunningCluster;
/** The address of a broker that is not killed. */
let survivor: string;

// All clients lose the same broker, as three brokers and a failover take longer than they do.
beforeAll(async () => {
  const commands = await Promise.allSettled(registryClients.map((client) => client.prepare()));
  cluster = await startCluster();
  const leader = await findLeader();
  // Clients with several addresses begin with the broker that will be killed; those that know one get the last.
  const ids = [leader, ...cluster.ids.filter((id) => id !== leader)];
  const urls = ids.map((id) => `http://${cluster.bootstrapOf(id)}`).join(',');
  survivor = `http://${cluster.bootstrapOf(ids.at(-1) as number)}`;
  const killed = Promise.withResolvers<void>();
  const begun = registryClients.map(async (client, index) => {
    const command = commands[index];
    const written = Promise.withResolvers<void>();
    const run = (async () => {
      if (command?.status !== 'fulfilled') throw command?.reason;
      await using program = new ClientProgram(command.value, urls, `subject-${index}`);
      const records = await exchange(program, client, 1);
      written.resolve();
      await killed.promise;
      await exchange(program, client, 2, records);
    })();
    run.catch(() => {}).finally(written.resolve);
    runs.set(client, run);
    await written.promise;
  });
  void Promise.all(begun).then(async () => {
    await cluster.kill(leader);
    killed.resolve();
  });
}, 900_000);

afterAll(() => cluster?.close());

/** Writes a record in each format with a new schema, and reads it and the records before it with clients that know no schema. */
async function exchange(
  program: ClientProgram,
  { formats }: RegistryClient,
  number: number,
  earlier: ReadonlyMap<string, string> = new Map(),
): Promise<ReadonlyMap<string, string>> {
  const records = new Map<string, string>();
  for (const format of formats) {
    const [record = ''] = await program.ask('write', format, number);
    records.set(format, record);
    expect(await program.ask('read', format, record)).toEqual([String(number)]);
    const before = earlier.get(format);
    if (before !== undefined) expect(await program.ask('read', format, before)).toEqual([String(number - 1)]);
  }
  return records;
}

/** The broker that leads `_schemas`, which the first schema creates. */
async function findLeader(): Promise<number> {
  const url = `http://${cluster.bootstrapOf(1)}/subjects/first/versions`;
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify({ schema: '"string"' }) });
  expect(await response.json()).toMatchObject({ id: 1 });
  const admin = new (await import('kafkajs')).default.Kafka({ brokers: cluster.bootstrap.split(',') }).admin();
  await admin.connect();
  const { topics } = await admin.fetchTopicMetadata({ topics: ['_schemas'] });
  await admin.disconnect();
  return topics[0]?.partitions[0]?.leader ?? 0;
}

it.for(registryClients)(
  '$name registers, writes and reads, also after the loss of the broker that leads _schemas',
  async (client, context) => {
    try {
      await runs.get(client);
    } catch (thrown) {
      if (thrown instanceof MissingError) skipMissing(context, thrown);
      throw thrown;
    }
  },
);

const tags = { 'confluent:tags': ['PII'] };
const people = {
  avro: JSON.stringify({ type: 'record', name: 'Person', fields: [{ name: 'name', type: 'string', ...tags }] }),
  json: JSON.stringify({ type: 'object', title: 'Person', properties: { name: { type: 'string', ...tags } } }),
  protobuf: `syntax = "proto3"; import "confluent/meta.proto"; option java_package = "com.acme";
    message Person { reserved 2; string name = 1 [(confluent.field_meta).tags = "PII"]; }`,
};
const mask = { name: 'mask', kind: 'TRANSFORM', mode: 'WRITE', type: 'CEL_FIELD', tags: ['PII'], expr: "'***'" };

it.for(registryClients.filter(({ formats }) => formats.includes('protobuf')))(
  '$name finds a schema without registering it, and masks a tagged field',
  async (client, context) => {
    const command = await client.prepare().catch((thrown: unknown) => {
      if (thrown instanceof MissingError) skipMissing(context, thrown);
      throw thrown;
    });
    await Promise.allSettled(runs.values());
    const subject = `people-${registryClients.indexOf(client)}`;
    await using program = new ClientProgram(command, survivor, subject);
    for (const [format, schema] of Object.entries(people)) {
      const registerAndWrite = async (how: string, more: object): Promise<string> => {
        const response = await fetch(`${survivor}/subjects/${subject}-${format}-value/versions`, {
          method: 'POST',
          headers: { 'content-type': 'application/json' },
          body: JSON.stringify({ schemaType: format.toUpperCase(), schema, ...more }),
        });
        const { id } = (await response.json()) as { id: number };
        const [base64 = ''] = await program.ask(how, format, Buffer.from(schema).toString('base64'));
        const record = Buffer.from(base64, 'base64');
        expect(record.readInt32BE(1)).toBe(id);
        return record.toString('latin1', 5);
      };
      expect(await registerAndWrite('find', {})).toContain('secret');
      expect(await registerAndWrite('mask', { ruleSet: { domainRules: [mask] } })).toContain('***');
    }
  },
);
