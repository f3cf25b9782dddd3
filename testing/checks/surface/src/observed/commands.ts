import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  makeTemporaryDirectory,
  ownBinary,
  startBrokerProcess,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import type { Surface } from '../surface.ts';
import { commandSteps, type Step } from './command-steps.ts';
import { fillCluster } from './fill-cluster.ts';
import { jsonFields } from './json-fields.ts';

/** These only end a command that hangs, or whose output never matches. */
const timeoutMs = 60_000;
const retryMs = 1000;

const avro = (type: string): string => JSON.stringify({ type: 'record', name: 'One', fields: [{ name: 'a', type }] });
const files = { 'one.avsc': avro('string'), 'incompatible.avsc': avro('int'), password: 'secret-of-ann' };

interface Session {
  readonly binary: string;
  readonly variables: Record<string, string>;
}

/**
 * The exit code and the JSON fields of each step, run against a cluster of four brokers and a second cluster of one.
 *
 * @param binary - the `bin/streambus.js` of another version
 */
export async function observeCommands(binary: string = ownBinary): Promise<Surface> {
  await using directory = await makeTemporaryDirectory();
  const dir = directory.path;
  for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text);
  for (const name of ['backup', 'moved', 'schemas']) mkdirSync(join(dir, name));
  writeFileSync(join(dir, 'schemas', 'one.avsc'), files['one.avsc']);
  const access = ['authorizer.class.name=StandardAuthorizer', 'super.users=User:ANONYMOUS'];
  const settings = [
    ...access,
    'default.replication.factor=3',
    'balance.enable=false',
    `backup.location=file:${dir}/backup`,
  ];
  await using source = await startBrokerProcesses({ dataDir: join(dir, 'source'), count: 4, binary, settings });
  await using target = await startBrokerProcess({ dataDir: join(dir, 'target'), binary });
  const { bootstrap } = source.of(1);
  await using _clients = await fillCluster(bootstrap);
  const variables = { dir, source: bootstrap, target: target.bootstrap, stopped: source.of(3).bootstrap };
  const observed = new Map<string, ReadonlySet<string>>();
  for (const step of commandSteps) {
    if (observed.has(`run ${step.line}`)) throw new Error(`two steps are called ${step.line}`);
    if (step.stops !== undefined) await source.of(step.stops).stop();
    const { code, stdout } = await runUntilDone(step, { binary, variables });
    observed.set(
      `run ${step.line}`,
      new Set([`exit=${code}`, ...(step.line.endsWith('--json') ? jsonFields(stdout) : [])]),
    );
  }
  return observed;
}

/** The commands for which the list has no successful run with fields. */
export function uncoveredCommands(commands: readonly string[], listed: Surface): readonly string[] {
  const covered = [...listed].flatMap(([thing, parts]) =>
    parts.has('exit=0') && [...parts].some((part) => part.startsWith('$')) ? thing : [],
  );
  return commands.filter((command) => !covered.some((thing) => thing.startsWith(`run ${command} `)));
}

async function runUntilDone(step: Step, session: Session): ReturnType<typeof run> {
  const deadline = AbortSignal.timeout(timeoutMs);
  for (; ; await sleep(retryMs)) {
    const result = await run(step, session);
    const match = step.until?.exec(result.stdout);
    Object.assign(session.variables, match?.groups);
    const isDone = match !== null && (step.isRepeated !== true || result.code === 0);
    // A result that is still wrong shows in the comparison with the list.
    if (isDone || deadline.aborted) return result;
  }
}

async function run(
  { line, input = '', isEndless }: Step,
  { binary, variables }: Session,
): Promise<{ readonly code: number | string; readonly stdout: string; readonly stderr: string }> {
  const args = line.split(' ').map((word) => word.replace(/\$(\w+)/g, (_, name: string) => variables[name] ?? name));
  const env = { ...process.env, STREAMBUS_BOOTSTRAP: variables['source'] };
  const options = { cwd: variables['dir'], env, timeout: timeoutMs, killSignal: 'SIGKILL' } as const;
  const child = spawn(process.execPath, [binary, ...args], options);
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', (text: string) => {
      output[name] += text;
    });
  if (isEndless) child.stdout.once('data', () => child.kill('SIGINT'));
  // A command may end before it reads its input.
  child.stdin.on('error', () => {}).end(input);
  const [code, signal] = await once(child, 'close');
  return { code: code ?? signal, ...output };
}
