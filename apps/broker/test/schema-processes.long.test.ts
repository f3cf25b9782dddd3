import { expect, it, vi } from 'vitest';
import { type Cli, freePort, startCli } from './cli-process.ts';
import { listProcesses } from './machine-processes.ts';
import { waitOptions } from './wait-options.ts';

async function startDev(environment: Record<string, string> = {}) {
  const address = `127.0.0.1:${await freePort()}`;
  const args = ['dev', '--storage', 'memory', '--admin-listen', 'none', '--kafka-listen', address];
  const cli = startCli(args, { environment });
  await cli.line(/streambus ready/);
  const register = async (schema: string): Promise<number> => {
    const headers = { 'content-type': 'application/json' };
    const body = JSON.stringify({ schema });
    return (await fetch(`http://${address}/subjects/a/versions`, { method: 'POST', headers, body })).status;
  };
  return { cli, register, [Symbol.asyncDispose]: () => cli[Symbol.asyncDispose]() };
}

async function schemaProcesses(): Promise<readonly { readonly pid: number; readonly parent: number }[]> {
  return (await listProcesses()).filter(({ args }) => args.includes('schema-process'));
}

async function childrenOf(cli: Cli): Promise<readonly number[]> {
  return (await schemaProcesses()).filter(({ parent }) => parent === cli.process.pid).map(({ pid }) => pid);
}

const isRunning = async (child: number | undefined) => (await schemaProcesses()).some(({ pid }) => pid === child);

it('starts a process at the first use, which outlasts the signals for its group and ends with the broker', async () => {
  await using broker = await startDev();
  expect(await childrenOf(broker.cli)).toEqual([]);
  expect(await broker.register('"int"')).toBe(200);
  const children = await childrenOf(broker.cli);
  expect(children).toHaveLength(1);
  for (const pid of children) for (const signal of ['SIGINT', 'SIGTERM']) process.kill(pid, signal);
  expect(await broker.register('"long"')).toBe(200);
  expect(await childrenOf(broker.cli)).toEqual(children);
  broker.cli.process.kill('SIGTERM');
  expect((await broker.cli.ended).code).toBe(0);
  expect(await isRunning(children[0])).toBe(false);
});

it('passes no preload on, replaces a killed process, and leaves none behind when it is killed', async () => {
  const preload = encodeURIComponent('if (/schema-process/.test(process.argv[1])) process.exit(1)');
  await using broker = await startDev({ NODE_OPTIONS: `--import=data:text/javascript,${preload}` });
  expect(await broker.register('"int"')).toBe(200);
  for (const pid of await childrenOf(broker.cli)) process.kill(pid, 'SIGKILL');
  expect(await broker.register('"long"')).toBe(200);
  const [child] = await childrenOf(broker.cli);
  expect(await isRunning(child)).toBe(true);
  broker.cli.process.kill('SIGKILL');
  await vi.waitUntil(async () => !(await isRunning(child)), waitOptions);
});
