import { useCluster } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { runCli } from './cli-process.ts';
import { binaryCommand, hasTerminals, needsTerminal, startTerminal } from './terminal.ts';

const { ids, broker } = useCluster(3, { balanceCheckIntervalSeconds: 1, balanceDiskPercent: 100 });

async function run(...args: readonly string[]): Promise<string> {
  const bootstrap = ids.map((id) => broker(id).bootstrap).join();
  const { code, stdout, stderr } = await runCli([...args, '--bootstrap', bootstrap]);
  expect(code, stderr).toBe(0);
  return stdout;
}

it.runIf(hasTerminals)(`cluster watch says why partitions move, and s stops that ${needsTerminal}`, async () => {
  await run('topics', 'create', 'orders', '--partitions', '6', '--replicas', '1');
  await run('cluster', 'reassign', '--off', '3', '--wait');
  // Nothing arrives before the limit is gone.
  await run('cluster', 'reassign', '--throttle', '0');
  await run('cluster', 'settings', '--broker', '3', '--unset', 'balance.share.given');
  const environment = { STREAMBUS_BOOTSTRAP: ids.map((id) => broker(id).bootstrap).join() };
  await using terminal = startTerminal(`${binaryCommand} cluster watch --interval 1`, { environment, columns: 120 });
  await terminal.shows(/no problems/);
  await run('cluster', 'balance', '--on');
  await terminal.shows(/balancing is on; 2 partitions moving: broker 3 has 0 replicas.* s stops balancing/);
  terminal.type('s');
  await terminal.shows(/! balancing was stopped by s; "streambus cluster balance --on" starts it again/);
  await terminal.shows(/balancing is off; 2 partitions moving/);
  expect(await run('cluster', 'settings')).toMatch(/balance\.enable +false +all\n/);
  terminal.type('q');
  expect(await terminal.ended).toBe(0);
  await run('cluster', 'reassign', '--throttle', 'none', '--wait');
});
