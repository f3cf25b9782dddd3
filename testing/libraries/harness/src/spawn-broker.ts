import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { forwardProgrammingErrors } from '@streambus/runtime/testing';
import { type Child, inNamespace, watchChild } from '@streambus-testing/processes';

/** The `streambus` command that is built here. */
export const ownBinary: string = fileURLToPath(new URL('../../../../apps/broker/bin/streambus.js', import.meta.url));
const bundle = fileURLToPath(new URL('../../../../apps/broker/dist/bundle/main.cjs', import.meta.url));
/** Spares every process from the sources but the first to compile them. */
const compileCache = fileURLToPath(new URL('../../../../node_modules/.cache/node', import.meta.url));
const source = fileURLToPath(new URL('../../../../apps/broker/src/cli/main.ts', import.meta.url));

/** How a broker is spawned. */
export interface SpawnBrokerOptions {
  /** What `streambus` is called with. */
  readonly args: readonly string[];
  /** Options of Node itself. */
  readonly nodeOptions?: readonly string[];
  /** Whether it runs from the sources, and not what is built: slower to start, and what is imported first may change them. Default false. */
  readonly fromSource?: boolean;
  /** The `bin/streambus.js` of another version; default: the one that is built here. */
  readonly binary?: string;
  /** The network namespace; default: this process's own. */
  readonly namespace?: string | undefined;
  /** In addition to the variables of this process. */
  readonly environment?: Readonly<Record<string, string>>;
  /** Hears everything that it writes to stderr. */
  readonly onStderr?: (text: string) => void;
}

/** What a broker says when clients can produce. */
export interface BrokerReady {
  /** host:port for Kafka clients. */
  readonly bootstrap: string;
  /** host:port, or `none`. */
  readonly admin: string;
  /** How long the process itself says that it took. */
  readonly reportedReadyMs: number;
}

/** A broker's process, ready or not. */
export interface SpawnedBroker extends Child {
  /** Resolves when clients can produce; rejects when the process ends before. */
  readonly ready: Promise<BrokerReady>;
}

const readyPattern = /^streambus ready kafka=(\S+) admin=(\S+) data=.* in (\d+) ms(?: console=\S+)?$/m;

/** Starts a broker as a process, which does not outlive this one. @throws Error when it is not built */
export function spawnBroker(options: SpawnBrokerOptions): SpawnedBroker {
  const { args, nodeOptions = [], fromSource = false, binary = ownBinary, namespace, onStderr } = options;
  if (!fromSource && binary === ownBinary && !existsSync(bundle))
    throw new Error('apps/broker is not built; npm test and npm run build do that');
  const program = fromSource ? ['--conditions=@streambus/source', ...nodeOptions, source] : [...nodeOptions, binary];
  const inherited = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('STREAMBUS_')));
  const environment = {
    ...inherited,
    ...(fromSource && { NODE_COMPILE_CACHE: compileCache }),
    ...options.environment,
  };
  const command = inNamespace(namespace, process.execPath, [...program, ...args]);
  const child = spawn(...command, { env: environment, stdio: ['ignore', 'pipe', 'pipe'] });
  child.stderr.setEncoding('utf8').on('data', (text: string) => onStderr?.(text));
  child.stderr.on('data', forwardProgrammingErrors(`broker process ${child.pid}`));
  const ready = whenReady(child);
  // A caller that only waits for its end has no use for this.
  ready.catch(() => {});
  return Object.assign(watchChild(child), { ready });
}

function whenReady(child: ChildProcess & { readonly stdout: NodeJS.ReadableStream }): Promise<BrokerReady> {
  return new Promise((resolve, reject) => {
    let stdout = '';
    child.stdout.setEncoding('utf8');
    child.stdout.on('data', (text: string) => {
      stdout += text;
      const match = readyPattern.exec(stdout);
      if (match === null) return;
      const [, bootstrap = '', admin = '', reported = ''] = match;
      resolve({ bootstrap, admin, reportedReadyMs: Number(reported) });
    });
    child.once('error', reject);
    child.once('exit', (code, signal) => reject(new Error(`the broker ended (${code ?? signal}) before it was ready`)));
  });
}
