import { fileURLToPath } from 'node:url';
import { makeTemporaryDirectory, runProgram } from '@streambus-testing/harness';
import { startEtcdCluster } from './etcd-cluster.ts';
import type { Contender, Result } from './load.ts';

const source = fileURLToPath(new URL('../../peers/etcd-transactions', import.meta.url));

/** The callers use etcd's Go client, which leaves the members more CPU time than a Node client would. */
export async function startEtcd(): Promise<Contender> {
  await using stack = new AsyncDisposableStack();
  const driver = `${stack.use(await makeTemporaryDirectory()).path}/driver`;
  await outputOf('go', ['-C', source, 'build', '-o', driver, '.']);
  const cluster = stack.use(await startEtcdCluster());
  await cluster.findLeader();
  console.log((await outputOf('etcd', ['--version'])).split('\n')[0]);
  const started = stack.move();
  return {
    name: 'etcd',
    async run({ prefix, callersPerNode, warmUpMs, windowMs }) {
      const flags = { prefix, callers: callersPerNode, 'warm-up': `${warmUpMs}ms`, window: `${windowMs}ms` };
      const parameters = Object.entries(flags).map(([name, value]) => `-${name}=${value}`);
      return JSON.parse(await outputOf(driver, [...parameters, ...cluster.endpoints])) as Result;
    },
    watch: async (prefix, writes) =>
      JSON.parse(await outputOf(driver, [`-prefix=${prefix}`, `-watched=${writes}`, ...cluster.endpoints])) as number[],
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}

async function outputOf(program: string, parameters: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await runProgram(program, parameters, { timeoutMs: 600_000 });
  if (code !== 0) throw new Error(`${program} has exited with ${code}: ${stderr}`);
  return stdout.toString();
}
