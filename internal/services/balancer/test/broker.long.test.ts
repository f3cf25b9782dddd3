import { runCommand, useCluster } from '@streambus-testing/broker';
import { expect, it, vi } from 'vitest';

const { ids, broker } = useCluster(3, { balanceCheckIntervalSeconds: 1, balanceDiskPercent: 100 });

async function run(...args: readonly string[]): Promise<string> {
  const bootstrap = ids.map((id) => broker(id).bootstrap).join();
  const { code, stdout, stderr } = await runCommand([...args, '--bootstrap', bootstrap]);
  expect(code, stderr).toBe(0);
  return stdout;
}

it('cluster balance says what would move, moves it once it is on, and is stopped', async () => {
  await run('topics', 'create', 'orders', '--partitions', '6', '--replicas', '1');
  await run('cluster', 'reassign', '--off', '3', '--wait');
  const dryRun = await vi.waitFor(
    async () => {
      const text = await run('cluster', 'balance');
      expect(text).toMatch(/^balancing is off; 2 partitions would move\n/);
      return text;
    },
    { timeout: 20_000 },
  );
  expect(dryRun).toMatch(/\norders +\d +[12] +3 +next +broker 3 has 0 replicas, and its share is 2\n/);
  expect(await run('cluster', 'balance', '--on')).toMatch(/^balancing is on; /);
  await vi.waitFor(
    async () => {
      const { moves, brokers } = JSON.parse(await run('cluster', 'balance', '--json'));
      expect(moves).toEqual([]);
      expect(brokers.map(({ replicaCount }: { replicaCount: number }) => replicaCount)).toEqual([2, 2, 2]);
    },
    { timeout: 20_000 },
  );
  expect(await run('cluster', 'balance', '--off')).toMatch(/^balancing is off; nothing has to move\n/);
  expect(await run('cluster', 'settings')).toMatch(/balance\.enable +false +all\n/);
});
