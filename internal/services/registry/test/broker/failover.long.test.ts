import { apis } from '@streambus/kafka';
import { connectClient } from '@streambus-testing/broker';
import { type RunningCluster, startCluster } from 'streambus';
import { afterAll, beforeAll, expect, it } from 'vitest';

let cluster: RunningCluster;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 3 });
});

afterAll(() => cluster?.close());

async function ask(id: number, method: string, path: string, body?: object): Promise<unknown> {
  const response = await fetch(`http://${cluster.bootstrapOf(id)}${path}`, {
    method,
    headers: { 'content-type': 'application/json' },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  });
  return response.json();
}

const schemaOf = (name: string): object => ({ schema: JSON.stringify({ type: 'record', name, fields: [] }) });

async function schemasPartition(broker = 1) {
  await using client = await connectClient(cluster.bootstrapOf(broker));
  const { topics } = await client.call(apis.metadata, 9, { topics: [{ name: '_schemas' }] });
  return topics[0]?.partitions[0];
}

it('clients of other brokers notice nothing when the leader of the schemas is killed', async () => {
  expect(await ask(1, 'POST', '/subjects/first/versions', schemaOf('First'))).toMatchObject({ id: 1 });
  const leader = (await schemasPartition())?.leaderId ?? -1;
  const others = cluster.ids.filter((id) => id !== leader);
  const registered: { readonly subject: string; readonly id: number }[] = [];
  let [isOver, next] = [false, 0];
  const register = async (broker: number): Promise<void> => {
    while (!isOver) {
      const subject = `subject-${next++}`;
      const response = (await ask(
        broker,
        'POST',
        `/subjects/${subject}/versions`,
        schemaOf(subject.replace('-', '')),
      )) as {
        id: number;
      };
      expect(response).toMatchObject({ version: 1, id: expect.any(Number) });
      registered.push({ subject, id: response.id });
    }
  };
  const registering = Promise.all(others.map(register));
  const untilRegistered = (more: number) =>
    Promise.race([registering, expect.poll(() => registered.length).toBeGreaterThanOrEqual(registered.length + more)]);
  await untilRegistered(20);
  await cluster.kill(leader);
  await untilRegistered(20);
  await cluster.restart(leader);
  isOver = true;
  await registering;
  expect(new Set(registered.map(({ id }) => id)).size).toBe(registered.length);
  for (const broker of cluster.ids) {
    for (const { subject, id } of registered)
      expect(await ask(broker, 'GET', `/subjects/${subject}/versions/latest`)).toMatchObject({ subject, id });
  }
});

it('a broker that was down knows what was deleted and registered again meanwhile', async () => {
  const subject = 'back/again 100% ü';
  const path = `/subjects/${encodeURIComponent(subject)}`;
  const ids: number[] = [];
  const register = async (broker: number, name: string): Promise<number> => {
    const { id, version } = (await ask(broker, 'POST', `${path}/versions`, schemaOf(name))) as Record<string, number>;
    ids.push(id ?? 0);
    return version ?? 0;
  };
  await ask(1, 'PUT', `/config/${encodeURIComponent(subject)}`, { compatibility: 'NONE' });
  expect([await register(1, 'One'), await register(2, 'Two')]).toEqual([1, 2]);
  for (const down of cluster.ids) {
    const [first = 0, second = 0] = cluster.ids.filter((id) => id !== down);
    // Writes need two in-sync replicas, so the broker that was restarted last has to be one again.
    for (const id of cluster.ids) await expect.poll(async () => (await schemasPartition(id))?.isrNodes.length).toBe(3);
    await cluster.kill(down);
    // A soft deletion keeps the numbers, and the other one begins again.
    expect(await ask(first, 'DELETE', path)).toEqual([1, 2]);
    expect(await ask(second, 'GET', '/subjects')).not.toContain(subject);
    expect(await register(second, `Soft${down}`)).toBe(3);
    expect(await ask(first, 'DELETE', path)).toEqual([3]);
    expect(await ask(second, 'DELETE', `${path}?permanent=true`)).toEqual([1, 2, 3]);
    await ask(first, 'PUT', `/config/${encodeURIComponent(subject)}`, { compatibility: 'NONE' });
    expect([await register(first, `Hard${down}`), await register(second, `Last${down}`)]).toEqual([1, 2]);
    await cluster.restart(down);
    const latest = await ask(first, 'GET', `${path}/versions/latest`);
    expect(latest).toMatchObject({ subject, version: 2, id: ids.at(-1) });
    expect(await ask(down, 'GET', `${path}/versions/latest`)).toEqual(latest);
    expect(await ask(down, 'GET', `${path}/versions?deleted=true`)).toEqual([1, 2]);
  }
  expect(new Set(ids).size).toBe(ids.length);
});
