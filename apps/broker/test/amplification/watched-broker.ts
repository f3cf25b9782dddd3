import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { apis } from '@streambus/kafka';
import { connectClient, type ProtocolClient } from '@streambus-testing/broker';
import { makeDirectory, startCli } from '../cli-process.ts';

export const mebibyte: number = 2 ** 20;
export const memoryBytes: number = 1024 * mebibyte;
/** Half of what Node chooses in a container of that size. */
const heapMb = 256;

/** A broker process with a small heap, and a second client that it has to serve all the time. */
export interface WatchedBroker extends AsyncDisposable {
  readonly bootstrap: string;
  readonly admin: string;
  readonly client: ProtocolClient;
  /** The highest resident memory of the broker, and the highest samples of its children and of all together. */
  readonly peakBytes: { broker: number; children: number; total: number };
  log(): string;
  /** Sends a frame on a connection of its own. @returns the size of the response; undefined if the broker closes */
  exchange(frame: readonly Uint8Array[]): Promise<number | undefined>;
  /** Runs the second client during some work. @returns also the most CPU time that passed between its responses */
  meanwhile<Result>(work: Promise<Result>): Promise<{ result: Result; blockedMs: number }>;
}

export async function startWatchedBroker(): Promise<WatchedBroker> {
  const directory = makeDirectory();
  const settings = {
    'data.dir': directory.path,
    'kafka.listen': '127.0.0.1:0',
    'admin.listen': '127.0.0.1:0',
    'memory.max.bytes': memoryBytes,
    // On a busy machine the first client is idle for longer than the default.
    'connections.max.idle.ms': 86_400_000,
    'admin.login': 'none',
    'group.initial.rebalance.delay.ms': 0,
    'authorizer.class.name': 'StandardAuthorizer',
    'super.users': 'User:ANONYMOUS',
  };
  const cli = startCli(['start', ...Object.entries(settings).flatMap(([key, value]) => ['--set', `${key}=${value}`])], {
    environment: { NODE_OPTIONS: `--max-old-space-size=${heapMb}` },
  });
  const [, bootstrap = '', admin = ''] = await cli.line(/^streambus ready kafka=(\S+) admin=(\S+)/m);
  const { pid } = cli.process;
  const [client, second] = [await connectClient(bootstrap), await connectClient(bootstrap)];
  const peakBytes = { broker: 0, children: 0, total: 0 };
  const commandLine = read(`${pid}/cmdline`);
  const sampler = setInterval(() => {
    const children = read(`${pid}/task/${pid}/children`).split(' ').filter(Boolean);
    const sum = children.reduce((bytes, child) => bytes + unsharedBytes(child, commandLine), 0);
    peakBytes.children = Math.max(peakBytes.children, sum);
    peakBytes.total = Math.max(peakBytes.total, sum + statusBytes(pid, 'VmRSS'));
    peakBytes.broker = Math.max(peakBytes.broker, statusBytes(pid, 'VmHWM'));
  }, 20);
  const loopMs = (): number => Number(read(`${pid}/task/${pid}/schedstat`).split(' ')[0]) / 1e6;
  return {
    bootstrap,
    admin,
    client,
    peakBytes,
    log: cli.stderr,
    exchange: (frame) => exchange(bootstrap, frame),
    async meanwhile(work) {
      let isDone = false;
      const ended = Promise.allSettled([work]).then(() => {
        isDone = true;
      });
      let blockedMs = 0;
      for (let isLast = false; !isLast;) {
        isLast = isDone;
        const sinceMs = loopMs();
        await second.call(apis.metadata, 12, { topics: [] }).catch(async (cause: unknown) => {
          throw new Error(`the second client was not served: ${cli.stderr().slice(-1500)}`, { cause });
        });
        await Promise.race([ended, sleep(20)]);
        blockedMs = Math.max(blockedMs, loopMs() - sinceMs);
      }
      return { result: await work, blockedMs };
    },
    async [Symbol.asyncDispose]() {
      clearInterval(sampler);
      await cli[Symbol.asyncDispose]();
      directory[Symbol.dispose]();
    },
  };
}

/** A process may end at any time. */
function read(path: string): string {
  try {
    return readFileSync(`/proc/${path}`, 'utf8');
  } catch {
    return '';
  }
}

function statusBytes(pid: number | string | undefined, name: string): number {
  return 1024 * Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(read(`${pid}/status`))?.[1] ?? 0);
}

/**
 * What a child adds to the memory of a container. Its file pages are those of Node, which count with the broker, and
 * between fork and exec all of its pages are the broker's.
 */
function unsharedBytes(child: string, parentCommandLine: string): number {
  return read(`${child}/cmdline`) === parentCommandLine ? 0 : statusBytes(child, 'RssAnon');
}

function exchange(bootstrap: string, frame: readonly Uint8Array[]): Promise<number | undefined> {
  const { hostname, port } = new URL(`kafka://${bootstrap}`);
  return new Promise((resolve) => {
    const socket = connect(Number(port), hostname);
    let head = Buffer.alloc(0);
    let received = 0;
    socket.on('data', (chunk: Buffer) => {
      if (head.length < 4) head = Buffer.concat([head, chunk.subarray(0, 4)]);
      received += chunk.length;
      if (head.length < 4 || received < 4 + head.readInt32BE(0)) return;
      resolve(received);
      socket.destroy();
    });
    // An error is followed by the close.
    socket.on('error', () => {}).on('close', () => resolve(undefined));
    socket.write(Buffer.concat(frame));
  });
}
