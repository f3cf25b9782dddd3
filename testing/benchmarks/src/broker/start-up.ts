import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { makeTemporaryDirectory, runProgram, startBrokerProcess } from '@streambus-testing/harness';
import { median } from '../statistics.ts';
import { createTopic } from './kafka-call.ts';
import { cpuTimeMs, residentBytes } from './process-usage.ts';

/** How long some starts took. */
export interface StartTimes {
  readonly directory: 'empty' | 'used';
  readonly starts: number;
  readonly medianMs: number;
  readonly minMs: number;
  readonly maxMs: number;
  /** From the process's own first moment; the rest is the system's and the reader's of the line. */
  readonly reportedMedianMs: number;
  /** CPU time until it is ready: other programs on the machine matter less for it. */
  readonly processorMedianMs: number;
  /** Of Node with an empty server, started before each broker. */
  readonly bareMedianMs: number;
}

/** Times starts on new directories, and on one that has been used. */
export async function measureStarts(starts: number): Promise<StartTimes[]> {
  // The first start of all fills the caches of the system and the compiler, and is not counted.
  await startOnce();
  const empty = [];
  for (let start = 0; start < starts; start++) empty.push(await startOnce());
  await using directory = await makeTemporaryDirectory();
  await startOnce(directory.path, 'topic');
  const used = [];
  for (let start = 0; start < starts; start++) used.push(await startOnce(directory.path));
  return [summary('empty', empty), summary('used', used)];
}

/** The resident memory of an idle broker, in bytes. */
export async function measureIdleMemory(idleMs: number): Promise<number> {
  await using directory = await makeTemporaryDirectory();
  await using broker = await startBrokerProcess({ dataDir: directory.path });
  await new Promise((resolve) => setTimeout(resolve, idleMs));
  return residentBytes(broker.pid);
}

/** The resident memory of Node with an idle server, in bytes: the part that no broker can do without. */
export function measureBareMemory(idleMs: number): Promise<number> {
  return withBareServer(async (pid) => {
    await new Promise((resolve) => setTimeout(resolve, idleMs));
    return residentBytes(pid);
  });
}

/** Calls a function when Node listens with an empty server. */
async function withBareServer(measure: (pid: number) => number | Promise<number>): Promise<number> {
  const program = "require('node:net').createServer().listen(0, '127.0.0.1', () => console.log('ready'))";
  const server = spawn(process.execPath, ['-e', program], { stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(server, 'exit');
  try {
    await once(server.stdout, 'data');
    return await measure(server.pid ?? 0);
  } finally {
    server.kill('SIGKILL');
    await exited;
  }
}

/** Starts with `startBroker()` in one process, until a record is acknowledged. */
export interface LibraryStarts {
  readonly firstMs: number;
  /** Median of all later ones. */
  readonly laterMs: number;
  readonly laterProcessorMs: number;
}

/** Times `startBroker()` of the built library, in a process of its own. */
export async function measureLibraryStarts(starts: number): Promise<LibraryStarts> {
  const program = fileURLToPath(new URL('../../peers/library-starts.ts', import.meta.url));
  const { code, stdout, stderr } = await runProgram(process.execPath, [program, `${starts + 1}`]);
  if (code !== 0) throw new Error(`the starts of the library failed: ${stderr.slice(-500)}`);
  const times: { readonly elapsedMs: number; readonly processorMs: number }[] = stdout
    .toString()
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  const [first, ...later] = times;
  return {
    firstMs: first?.elapsedMs ?? Number.NaN,
    laterMs: median(later.map(({ elapsedMs }) => elapsedMs)),
    laterProcessorMs: median(later.map(({ processorMs }) => processorMs)),
  };
}

interface OneStart {
  readonly readyMs: number;
  readonly reportedReadyMs: number;
  readonly processorMs: number;
  readonly bareMs: number;
}

/** Times the start of Node with an empty server, and then that of a broker. */
export async function startOnce(dataDir?: string, newTopic?: string): Promise<OneStart> {
  const spawnedMs = performance.now();
  const bareMs = await withBareServer(() => performance.now() - spawnedMs);
  await using directory = dataDir === undefined ? await makeTemporaryDirectory() : undefined;
  await using broker = await startBrokerProcess({ dataDir: dataDir ?? directory?.path ?? '' });
  const start = {
    readyMs: broker.readyMs,
    reportedReadyMs: broker.reportedReadyMs,
    processorMs: cpuTimeMs(broker.pid),
    bareMs,
  };
  if (newTopic !== undefined) await createTopic(broker.port, newTopic);
  await broker.stop();
  return start;
}

function summary(directory: StartTimes['directory'], starts: readonly OneStart[]): StartTimes {
  const times = starts.map(({ readyMs }) => readyMs);
  return {
    directory,
    starts: times.length,
    medianMs: median(times),
    minMs: Math.min(...times),
    maxMs: Math.max(...times),
    reportedMedianMs: median(starts.map(({ reportedReadyMs }) => reportedReadyMs)),
    processorMedianMs: median(starts.map((start) => start.processorMs)),
    bareMedianMs: median(starts.map(({ bareMs }) => bareMs)),
  };
}
