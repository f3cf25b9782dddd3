import { within } from '@streambus-testing/processes';
import { spawnBroker } from './spawn-broker.ts';

/** How a broker process is started. */
export interface BrokerProcessOptions {
  /** Its data directory; it stays when the process ends. */
  readonly dataDir: string;
  /** `dev` has the developer's preset. Default `start`. */
  readonly command?: 'start' | 'dev';
  /** Default 0: any free port. Without effect if {@link settings} have `listeners`. */
  readonly kafkaPort?: number;
  /** Default 0: any free port. */
  readonly adminPort?: number;
  /** `key=value`, as `--set` takes them. */
  readonly settings?: readonly string[];
  /** How long it may take to be ready. Default 120 s: a machine under load is slow. */
  readonly readyTimeoutMs?: number;
  /** Options of Node itself. */
  readonly nodeOptions?: readonly string[];
  /** In addition to the variables of this process. */
  readonly environment?: Readonly<Record<string, string>>;
  /** The `bin/streambus.js` of another version; default: the one that is built here. */
  readonly binary?: string;
  /** Hears everything that it writes to stderr, also what {@link BrokerProcess.stderr} no longer has. */
  readonly onStderr?: (text: string) => void;
}

/** A broker in a process of its own. */
export interface BrokerProcess extends AsyncDisposable {
  readonly pid: number;
  /** host:port for Kafka clients. */
  readonly bootstrap: string;
  readonly port: number;
  /** The admin listener: `http://host:port`. */
  readonly adminUrl: string;
  /** From spawning to the line that says ready. */
  readonly readyMs: number;
  /** Milliseconds that the process itself names in that line. */
  readonly reportedReadyMs: number;
  /** What it has written to stderr so far: its last log lines. */
  stderr(): string;
  /** Ends it at once, as a crash does (SIGKILL), and waits until it is gone. */
  kill(): Promise<void>;
  /** Ends it in order (SIGTERM); resolves with its exit code. */
  stop(): Promise<number | null>;
  /** Whether it still runs. */
  readonly isRunning: boolean;
}

const keptStderrCharacters = 1_000_000;

/** Starts the built broker as a process; resolves when it says that clients can produce. */
export async function startBrokerProcess(options: BrokerProcessOptions): Promise<BrokerProcess> {
  // Tests use the console's API without a login. Earlier versions do not have the setting.
  const hasLogin =
    options.binary !== undefined || options.settings?.some((setting) => setting.startsWith('admin.login='));
  const all = [...(hasLogin === true ? [] : ['admin.login=remote']), ...(options.settings ?? [])];
  const settings = all.flatMap((setting) => ['--set', setting]);
  const hasListeners = options.settings?.some((setting) => setting.startsWith('listeners=')) === true;
  const kafkaListen = hasListeners ? [] : ['--kafka-listen', `127.0.0.1:${options.kafkaPort ?? 0}`];
  const listen = [...kafkaListen, '--admin-listen', `127.0.0.1:${options.adminPort ?? 0}`];
  let stderr = '';
  const spawnedMs = performance.now();
  const broker = spawnBroker({
    args: [options.command ?? 'start', '--data-dir', options.dataDir, ...listen, ...settings],
    ...(options.nodeOptions !== undefined && { nodeOptions: options.nodeOptions }),
    ...(options.binary !== undefined && { binary: options.binary }),
    ...(options.environment !== undefined && { environment: options.environment }),
    onStderr(text) {
      stderr += text;
      // Not at every piece, as that copies all of it.
      if (stderr.length > 2 * keptStderrCharacters) stderr = stderr.slice(-keptStderrCharacters);
      options.onStderr?.(text);
    },
  });
  const { kill } = broker;
  const ready = within(options.readyTimeoutMs ?? 120_000, 'the broker is not ready', broker.ready);
  const { bootstrap, admin, reportedReadyMs } = await ready.catch((error: Error) => {
    broker.signal('SIGKILL');
    throw new Error(`${error.message}; stderr: ${stderr}`);
  });
  const readyMs = performance.now() - spawnedMs;
  return {
    pid: broker.pid,
    bootstrap,
    port: Number(bootstrap.slice(bootstrap.lastIndexOf(':') + 1)),
    adminUrl: `http://${admin}`,
    readyMs,
    reportedReadyMs,
    stderr: () => stderr,
    kill,
    async stop() {
      broker.signal('SIGTERM');
      const end = await broker.ended;
      return typeof end === 'number' ? end : null;
    },
    get isRunning() {
      return broker.isRunning;
    },
    [Symbol.asyncDispose]: kill,
  };
}
