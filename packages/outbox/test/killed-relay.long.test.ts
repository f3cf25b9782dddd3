import { fileURLToPath } from 'node:url';
import { hasPostgres, type LineProcess, startLineProcess } from '@streambus-testing/harness';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createOutbox } from '../src/index.ts';
import {
  type Arrived,
  disconnectRelay,
  inTransaction,
  readTopic,
  untilRelayed,
  useServers,
} from './support/use-servers.ts';

const program = fileURLToPath(new URL('support/service.ts', import.meta.url));

describe.skipIf(!hasPostgres())('relays in processes (needs PostgreSQL)', () => {
  const servers = useServers();

  it('deliver every committed row in the order of its key, and no other, although they are killed', async () => {
    const { pool, cluster, url, broker } = servers;
    const outbox = createOutbox({ table: 'killed' });
    await outbox.install(pool);
    const startRelay = (): LineProcess => {
      const parameters = ['--conditions=@streambus/source', program, url, broker.bootstrap, 'killed'];
      const relay = startLineProcess(process.execPath, parameters);
      onTestFinished(async () => void (await relay.kill('SIGKILL')));
      return relay;
    };
    const committed: Arrived[] = [];
    const write = async (key: string): Promise<void> => {
      for (let step = 0; step < 30; step++) {
        const end = step % 3 === 1 ? 'rollback' : 'commit';
        const value = `${end} ${step}`;
        const id = await inTransaction(pool, end, (transaction) => outbox.send(transaction, 'killed', { key, value }));
        if (end === 'commit') committed.push({ id, key, value });
      }
    };
    const writeConcurrently = () => Promise.all(Array.from({ length: 8 }, (_, writer) => write(`key-${writer}`)));

    // The row lock stops the first relay between the acknowledgement and the deletion.
    const twice = { key: 'duplicate', value: 'twice' };
    committed.push({ id: await outbox.send(pool, 'killed', twice), ...twice });
    await inTransaction(pool, 'rollback', async (transaction) => {
      await transaction.query('select from killed for update');
      const relay = startRelay();
      await relay.until('the row is sent', (lines) => lines.length > 0);
      await relay.kill('SIGKILL');
      await expect.poll(() => disconnectRelay(pool, 'killed')).toBe(false);
    });

    let active = startRelay();
    await untilRelayed(pool, 'killed');
    for (let round = 0; round < 3; round++) {
      const standby = startRelay();
      const sent = active.lines.length;
      const writing = writeConcurrently();
      await active.until('it is in the middle of its work', (lines) => lines.length >= sent + 30);
      await active.kill('SIGKILL');
      await writing;
      await untilRelayed(pool, 'killed');
      active = standby;
    }

    const arrived = await readTopic(cluster, 'killed');
    const unique = [...new Map(arrived.map((record) => [record.id, record])).values()];
    const byKey = (records: Arrived[]) => Object.groupBy(records, ({ key }) => key);
    expect(committed).toHaveLength(481);
    expect(byKey(unique)).toEqual(byKey(committed));
    expect(byKey(arrived)['duplicate']).toHaveLength(2);
  });

  it('replace one that is frozen', async () => {
    const { pool, cluster, url, broker } = servers;
    const outbox = createOutbox({ table: 'frozen' });
    await outbox.install(pool);
    const parameters = ['--conditions=@streambus/source', program, url, broker.bootstrap, 'frozen', '1000'];
    const frozen = startLineProcess(process.execPath, parameters);
    onTestFinished(async () => void (await frozen.kill('SIGKILL')));
    await outbox.send(pool, 'frozen', { key: 'k', value: 'before' });
    await untilRelayed(pool, 'frozen');
    process.kill(frozen.pid, 'SIGSTOP');
    await outbox.send(pool, 'frozen', { key: 'k', value: 'after' });
    await using _standby = outbox.relay({ pool, cluster });
    await untilRelayed(pool, 'frozen');
    expect((await readTopic(cluster, 'frozen')).at(-1)).toMatchObject({ value: 'after' });
  });
});
