import { apis } from '@streambus/kafka';
import { fresh, makeDirectory, useCluster } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { describe, expect, it } from 'vitest';

const mediaType = 'application/vnd.schemaregistry.v1+json';

describe('the schema registry of three brokers', () => {
  const cluster = useCluster(3, {}, { noTailCache: true, tinySegments: true, linkDelayMs: 5 });

  const ask = async (id: number, method: string, path: string, body?: object): Promise<unknown> => {
    const response = await fetch(`${cluster.broker(id).registryUrl}${path}`, {
      method,
      headers: { 'content-type': mediaType },
      ...(body !== undefined && { body: JSON.stringify(body) }),
    });
    const text = await response.text();
    if (text === '')
      throw new Error(`${id} ${method} ${path}: ${response.status} ${JSON.stringify([...response.headers])}`);
    return JSON.parse(text);
  };
  const record = (name: string, ...fields: string[]): object => ({
    schema: JSON.stringify({
      type: 'record',
      name,
      fields: fields.map((field) => ({ name: field, type: 'string', default: '' })),
    }),
  });

  it('finds at every broker at once what a client has registered with one', async () => {
    const subject = fresh('orders');
    for (const [index, id] of cluster.ids.entries()) {
      const fields = ['a', 'b', 'c'].slice(0, index + 1);
      const { id: schemaId } = (await ask(id, 'POST', `/subjects/${subject}/versions`, record('Order', ...fields))) as {
        id: number;
      };
      for (const other of cluster.ids) {
        expect(await ask(other, 'GET', `/subjects/${subject}/versions/latest`)).toMatchObject({
          subject,
          version: index + 1,
          id: schemaId,
        });
      }
    }
    expect(await ask(2, 'PUT', `/config/${subject}`, { compatibility: 'NONE' })).toEqual({ compatibility: 'NONE' });
    expect(await ask(3, 'GET', `/config/${subject}`)).toMatchObject({ compatibilityLevel: 'NONE' });
  });

  it('gives every schema an id of its own when all brokers register at the same time', async () => {
    const subjects = Array.from({ length: 12 }, () => fresh('parallel'));
    const responses = (await Promise.all(
      subjects.map((subject, index) =>
        ask((index % 3) + 1, 'POST', `/subjects/${subject}/versions`, record(subject.replace('-', ''), 'a')),
      ),
    )) as { id: number }[];
    expect(new Set(responses.map(({ id }) => id)).size).toBe(subjects.length);
  });

  it('takes a schema whose record has more than 1 MiB', async () => {
    const subject = fresh('large');
    // Quotes are escaped once more in the record.
    const schema = JSON.stringify({ type: 'record', name: 'Large', doc: '"'.repeat(400_000), fields: [] });
    expect(await ask(1, 'POST', `/subjects/${subject}/versions`, { schema })).toHaveProperty('id');
    for (const id of cluster.ids) expect(await ask(id, 'GET', `/subjects/${subject}/versions`)).toEqual([1]);
  });

  it('keeps its topic compacted, on all brokers, with one partition', async () => {
    await ask(1, 'POST', `/subjects/${fresh('first')}/versions`, record('First', 'a'));
    const { topics } = await cluster.client(1).call(apis.metadata, 9, { topics: [{ name: '_schemas' }] });
    expect(topics[0]?.partitions.map(({ replicaNodes }) => replicaNodes.length)).toEqual([3]);
    const resources = [{ resourceType: 2, resourceName: '_schemas', configurationKeys: ['cleanup.policy'] }];
    const { results } = await cluster.client(1).call(apis.describeConfigs, 4, { resources });
    expect(results[0]?.configs[0]?.value).toBe('compact');
  });

  it('restarts when its topic is deleted and comes back', async () => {
    const subject = fresh('forgotten');
    for (const id of cluster.ids) {
      await ask(id, 'POST', `/subjects/${subject}/versions`, record('Forgotten', 'a'));
    }
    const configs = [{ name: 'delete.schemas.topic.enable', configOperation: 0, value: 'true' }];
    const resources = [{ resourceType: 4, resourceName: '', configs }];
    await cluster.client(2).call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
    const { responses } = await cluster.client(2).call(apis.deleteTopics, 5, {
      topicNames: ['_schemas'],
      timeoutMs: 10_000,
    });
    expect(responses[0]?.errorCode).toBe(0);
    for (const id of cluster.ids) await expect.poll(() => ask(id, 'GET', '/subjects')).toEqual([]);
    const next = fresh('next');
    expect(await ask(3, 'POST', `/subjects/${next}/versions`, record('Next', 'a'))).toMatchObject({ id: 1 });
    for (const id of cluster.ids) expect(await ask(id, 'GET', '/subjects')).toEqual([next]);
  });

  it('reads and registers schemas when the broker that led its topic has gone', async () => {
    const subject = fresh('survivor');
    expect(await ask(1, 'POST', `/subjects/${subject}/versions`, record('Survivor', 'a'))).toHaveProperty('id');
    const [leader = 0] = await cluster.leadersOf('_schemas', 1);
    const others = cluster.ids.filter((id) => id !== leader);
    await cluster.broker(leader).close();
    for (const [index, id] of others.entries()) {
      const fields = ['a', 'b', 'c'].slice(0, index + 2);
      expect(await ask(id, 'POST', `/subjects/${subject}/versions`, record('Survivor', ...fields))).toHaveProperty(
        'id',
      );
      for (const other of others)
        expect(await ask(other, 'GET', `/subjects/${subject}/versions`)).toHaveLength(index + 2);
    }
  });
});

it('has its schemas after a restart', async () => {
  using directory = makeDirectory();
  const first = await startBroker({ storage: { dir: directory.path } });
  const body = JSON.stringify({ schema: '"string"' });
  const headers = { 'content-type': mediaType };
  await fetch(`${first.registryUrl}/subjects/kept/versions`, { method: 'POST', headers, body });
  await first.close();
  await using second = await startBroker({ storage: { dir: directory.path } });
  const response = await fetch(`${second.registryUrl}/subjects/kept/versions/latest`);
  expect(await response.json()).toMatchObject({ subject: 'kept', version: 1, id: 1 });
});
