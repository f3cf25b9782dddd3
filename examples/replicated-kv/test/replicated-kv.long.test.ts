import { readdir, readFile } from 'node:fs/promises';
import { ProcessCluster } from '@streambus-testing/processes';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { KvProcess } from './kv-process.ts';

const ids = [1, 2, 3];

describe('three processes', () => {
  const cluster = new ProcessCluster<KvProcess>();
  const node = (id: number): KvProcess => cluster.node(id);
  const living = (): readonly KvProcess[] => cluster.processes.filter(({ lives }) => lives);
  const inTurn = (turn: number): KvProcess => living()[turn % living().length] as KvProcess;

  async function start(id: number, options: { readonly KV_JOIN?: string } = {}): Promise<void> {
    const started = await KvProcess.start({
      KV_ID: `${id}`,
      KV_MEMBERS: ids.map((member) => cluster.addressOf(member)).join(),
      KV_HTTP: `${cluster.peerOf(id).address.host}:8001`,
      KV_DATA: cluster.directoryOf(id),
      ...options,
    });
    cluster.add(id, started);
  }

  beforeAll(() => Promise.all(ids.map((id) => start(id))));
  afterAll(() => cluster[Symbol.asyncDispose]());

  it('what is written through one node is read through each of them', async () => {
    for (const { id } of living()) {
      const { status, version } = await node(id).put('orders', `two coffees, says ${id}`);
      expect(status).toBe(204);
      for (const reader of living()) {
        expect(await reader.get('/keys/orders')).toEqual({ status: 200, version, body: `two coffees, says ${id}` });
      }
    }
    expect(await node(1).get('/keys/nothing')).toMatchObject({ status: 404 });
  });

  it('a write on a version that is not there any more is refused, so a counter counts every increment once', async () => {
    const increments = 10;
    const increment = async (through: KvProcess): Promise<void> => {
      for (;;) {
        const { body, version } = await through.get('/keys/counter');
        const { status } = await through.put('counter', `${Number(body) + 1}`, version || 0);
        if (status === 204) return;
        expect(status).toBe(412);
      }
    };
    await Promise.all(
      living().map(async (through) => {
        for (let count = 0; count < increments; count++) await increment(through);
      }),
    );
    expect(await node(2).get('/keys/counter')).toMatchObject({ body: `${ids.length * increments}` });
  });

  it('the leader is killed: acknowledged writes are readable on the other nodes, and on it after a restart', async () => {
    const leader = await node(1).leader();
    const acknowledged = new Map<string, string>();
    const hasResponse = async (through: KvProcess, key: string, value: string): Promise<boolean> => {
      // The one that is killed may have written it or not, so it is written again.
      const result = await through.put(key, value).catch(() => undefined);
      return result?.status === 204;
    };
    const write = async (writer: number): Promise<void> => {
      const key = `writer-${writer}`;
      for (let number = 1; number <= 30; number++) {
        for (let turn = writer; !(await hasResponse(inTurn(turn), key, `${number}`)); turn++);
        acknowledged.set(key, `${number}`);
        const reader = inTurn(writer + number);
        const seen = await reader.get(`/keys/${key}`).catch(() => undefined);
        if (reader.lives) expect(seen?.body).toBe(`${number}`);
        if (writer === 0 && number === 10) await node(leader).kill();
      }
    };
    await Promise.all(Array.from({ length: 6 }, (_, writer) => write(writer)));
    expect(
      living()
        .map(({ id }) => id)
        .sort(),
    ).toEqual(ids.filter((id) => id !== leader));
    await start(leader);
    for (const reader of living()) {
      for (const [key, body] of acknowledged) expect(await reader.get(`/keys/${key}`)).toMatchObject({ body });
      for (const [key, body] of acknowledged) expect(await reader.get(`/keys/${key}?stale`)).toMatchObject({ body });
    }
    expect(await node(leader).leader()).not.toBe(leader);
  });

  it('a fourth node joins and becomes a voter, and one that is removed ends', async () => {
    await node(1).put('orders', 'before the fourth');
    const address = cluster.addressOf(4);
    expect(await node(1).add(4, address)).toMatchObject({ status: 200 });
    await start(4, { KV_JOIN: address });
    expect(await node(4).get('/keys/orders')).toMatchObject({ body: 'before the fourth' });
    const { body } = await node(4).remove(2);
    expect(JSON.parse(body)).toMatchObject({ voters: [1, 3, 4], addresses: { 4: address } });
    expect(await node(2).exited()).toBe(0);
    expect(await node(4).put('orders', 'after the second')).toMatchObject({ status: 204 });
    expect(await node(3).get('/keys/orders')).toMatchObject({ body: 'after the second' });
  });

  it('shut down cleanly on SIGTERM', async () => {
    expect(await Promise.all(living().map((one) => one.kill('SIGTERM')))).toEqual([0, 0, 0]);
  });
});

it('is a program of less than 150 lines', async () => {
  const sources = new URL('../src/', import.meta.url);
  const files = await Promise.all((await readdir(sources)).map((file) => readFile(new URL(file, sources), 'utf8')));
  const lines = files.map((text) => text.trimEnd().split('\n').length);
  expect(lines.reduce((sum, count) => sum + count, 0)).toBeLessThan(150);
});
