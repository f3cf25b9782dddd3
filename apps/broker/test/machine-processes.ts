import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, vi } from 'vitest';
import { type Cli, runCli, startCli } from './cli-process.ts';
import { waitOptions } from './wait-options.ts';

/** A loopback address that no other process's test has, for each machine: all of them can use the same ports. */
export function hostOf(machine: number): string {
  return `127.${4 + ((process.pid >>> 8) % 250)}.${process.pid & 0xff}.${machine}`;
}

/** A machine with several broker processes under one command. */
export interface TestMachine extends AsyncDisposable {
  readonly cli: Cli;
  readonly bootstrap: string;
  /** Process ids by broker id. */
  brokers(): Promise<ReadonlyMap<number, number>>;
  /** Kills the process of a broker (SIGKILL), and resolves with its id. @throws Error if there is none */
  kill(broker: number): Promise<number>;
  /** Kills everything that runs on it (SIGKILL). */
  lose(): Promise<void>;
}

/** Starts a machine, and resolves when clients can use all of its processes. */
export async function startMachine(
  machine: number,
  dataDir: string,
  processes: number,
  more: readonly string[] = [],
): Promise<TestMachine> {
  const host = hostOf(machine);
  const bootstrap = `${host}:9092`;
  const cli = startCli([
    ...['start', '--processes', String(processes), '--node-id', String(machine), '--data-dir', dataDir],
    ...['--kafka-listen', bootstrap, '--admin-listen', `${host}:9644`, '--broker-session-timeout-ms', '2000', ...more],
  ]);
  const brokers = (): Promise<ReadonlyMap<number, number>> => brokersOf(cli.process.pid ?? -1);
  const kill = async (broker: number): Promise<number> => {
    const running = await brokers();
    const pid = running.get(broker);
    // A pid below 1 stands for many processes, -1 for all that there are.
    if (pid === undefined || pid <= 1)
      throw new Error(`no broker ${broker}; running: ${[...running.keys()].join(', ')}`);
    process.kill(pid, 'SIGKILL');
    return pid;
  };
  const isOfMachine = (args: string): boolean => args.includes(` data.dir=${dataDir}`) && args.includes(`=${host}:`);
  const lose = async (): Promise<void> => {
    const pids = [...(await brokers()).values()];
    // The supervisor first: it would start the others again.
    cli.process.kill('SIGKILL');
    for (const pid of pids) killIfRunning(pid);
    let hasEnded = false;
    void cli.ended.then(() => {
      hasEnded = true;
    });
    // A broker that the supervisor has started since the list was made keeps its output open.
    await vi.waitUntil(async () => {
      for (const { pid, args } of await listProcesses()) if (isOfMachine(args)) killIfRunning(pid);
      return hasEnded;
    }, waitOptions);
  };
  await cli.line(processes === 1 ? /^streambus ready/ : new RegExp(`^streambus ready .* processes=${processes} in`));
  return {
    cli,
    bootstrap,
    brokers,
    kill,
    lose,
    async [Symbol.asyncDispose]() {
      if (cli.process.exitCode === null && cli.process.signalCode === null) await lose();
    },
  };
}

interface ListedProcess {
  readonly pid: number;
  readonly parent: number;
  readonly args: string;
}

export async function listProcesses(): Promise<readonly ListedProcess[]> {
  const { stdout } = await promisify(execFile)('ps', ['-A', '-ww', '-o', 'pid=,ppid=,args=']);
  return Array.from(stdout.matchAll(/^\s*(\d+)\s+(\d+)\s+(.*)$/gm), ([, pid, parent, args = '']) => ({
    pid: Number(pid),
    parent: Number(parent),
    args,
  }));
}

async function brokersOf(supervisor: number): Promise<ReadonlyMap<number, number>> {
  const found = new Map<number, number>();
  for (const { pid, parent, args } of await listProcesses()) {
    const id = / node\.id=(\d+)/.exec(args)?.[1];
    if (parent === supervisor && id !== undefined) found.set(Number(id), pid);
  }
  return found;
}

function killIfRunning(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException).code !== 'ESRCH') throw thrown;
  }
}

/** Runs a client command that knows one address, until it succeeds, and returns its JSON output. */
export async function ask<Result>(bootstrap: string, ...args: readonly string[]): Promise<Result> {
  return await vi.waitFor(async () => {
    const { code, stdout, stderr } = await runCli([...args, '--json', '--bootstrap', bootstrap]);
    expect([code, stderr]).toEqual([0, expect.any(String)]);
    return JSON.parse(stdout);
  }, waitOptions);
}

/** The replicas of each partition of a topic, the preferred leader first. */
export async function replicasOf(bootstrap: string, topic: string): Promise<readonly (readonly number[])[]> {
  const [described] = await ask<
    readonly { readonly partitions: readonly { readonly replicas: readonly number[] }[] }[]
  >(...([bootstrap, 'topics', 'describe', topic] as const));
  return described?.partitions.map(({ replicas }) => replicas) ?? [];
}

/** Produces numbers as records, with acks=all. */
export async function produceNumbers(bootstrap: string, topic: string, from: number, count: number): Promise<void> {
  const input = Array.from({ length: count }, (_, index) => `${from + index}\n`).join('');
  const { code, stderr } = await runCli(['produce', topic, '--bootstrap', bootstrap], { input });
  expect([code, stderr]).toEqual([0, expect.any(String)]);
}

/** The different numbers in a topic, in order. */
export async function numbersIn(bootstrap: string, topic: string): Promise<readonly number[]> {
  return await vi.waitFor(async () => {
    const args = ['consume', topic, '--from-beginning', '--exit-on-end', '--bootstrap', bootstrap];
    const { code, stdout, stderr } = await runCli(args);
    expect([code, stderr]).toEqual([0, '']);
    const numbers = stdout.trim().split('\n').map(Number);
    return [...new Set(numbers)].sort((one, other) => one - other);
  }, waitOptions);
}

/** Resolves when a path of the machine's admin listener returns 200. */
export async function untilHealthy(machine: number, path: string): Promise<string> {
  return await vi.waitFor(async () => {
    const response = await fetch(`http://${hostOf(machine)}:9644${path}`);
    const text = await response.text();
    expect([response.status, text]).toEqual([200, expect.any(String)]);
    return text;
  }, waitOptions);
}
