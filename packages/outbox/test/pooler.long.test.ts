import { hasPgBouncer, hasPostgres, startPgBouncer } from '@streambus-testing/harness';
import pg from 'pg';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createOutbox } from '../src/index.ts';
import { shareSessions } from '../src/pooler.ts';
import { readTopic, untilRelayed, useServers } from './support/use-servers.ts';

describe.skipIf(!hasPostgres() || !hasPgBouncer())('a relay behind a pooler (needs PostgreSQL and PgBouncer)', () => {
  const servers = useServers();
  const refusal = expect.stringContaining('pooler in transaction or statement mode');

  async function setUp(table: string, settings: Record<string, string>) {
    const pooler = await startPgBouncer(servers.url, settings);
    onTestFinished(() => pooler[Symbol.asyncDispose]());
    const outbox = createOutbox({ table });
    await outbox.install(servers.pool);
    const errors: string[] = [];
    function createPool(max: number): pg.Pool {
      const pool = new pg.Pool({ connectionString: pooler.url, max }).on('error', () => {});
      onTestFinished(() => pool.end());
      return pool;
    }
    function startRelay(max: number) {
      const onError = ({ message }: Error): void => void errors.push(message);
      const relay = outbox.relay({ pool: createPool(max), cluster: servers.cluster, onError });
      onTestFinished(() => relay.close());
      return relay;
    }
    const application = createPool(2);
    return { application, createPool, errors, startRelay, send: () => outbox.send(application, table, { value: 'x' }) };
  }

  it.each([
    ['transaction', '0'],
    ['transaction', '1'],
    ['statement', '0'],
  ])('closes in %s mode (round robin: %s), and leaves no lock or setting behind', async (mode, roundRobin) => {
    const settings = { pool_mode: mode, server_round_robin: roundRobin, default_pool_size: '2' };
    const { application, errors, startRelay, send } = await setUp(`${mode}_${roundRobin}`, settings);
    await Promise.all([send(), send()]);
    const relays = [startRelay(2), startRelay(2)];
    await expect.poll(() => relays.map(({ state }) => state)).toEqual(['closed', 'closed']);
    expect(errors).toEqual([refusal, refusal]);
    const left = `select current_setting('row_security') as security, count(*)::int as locks
      from pg_locks where locktype = 'advisory'`;
    expect((await application.query(left)).rows).toEqual([{ security: 'on', locks: 0 }]);
  });

  it('is recognized every time while other clients keep the pooler busy', async () => {
    const settings = { pool_mode: 'transaction', server_round_robin: '1', default_pool_size: '2' };
    const { createPool } = await setUp('busy', settings);
    // The probes disturb each other.
    const countMisses = async (): Promise<number> => {
      const [first, second] = [createPool(1), createPool(1)];
      let misses = 0;
      for (let probe = 0; probe < 200; probe++) if (!(await shareSessions(first, second))) misses++;
      return misses;
    };
    expect(await Promise.all([countMisses(), countMisses(), countMisses()])).toEqual([0, 0, 0]);
  });

  it('works in session mode, also with a pool of one connection', async () => {
    const { errors, startRelay, send } = await setUp('session', { pool_mode: 'session' });
    const first = startRelay(2);
    await expect.poll(() => first.state).toBe('active');
    const second = startRelay(1);
    await expect.poll(() => second.state).toBe('standby');
    await first.close();
    await send();
    await untilRelayed(servers.pool, 'session');
    expect([errors, (await readTopic(servers.cluster, 'session')).length]).toEqual([[], 1]);
  });

  it('with a pool of one connection closes before it sends from a session that another relay uses', async () => {
    const { errors, startRelay, send } = await setUp('single', { pool_mode: 'transaction', default_pool_size: '1' });
    const relays = [startRelay(1), startRelay(1)];
    await expect.poll(() => relays.map(({ state }) => state)).toEqual(['active', 'active']);
    await expect.poll(() => send().then(() => errors)).toEqual([refusal]);
    expect(relays.filter(({ state }) => state === 'active')).toHaveLength(1);
  });
});
