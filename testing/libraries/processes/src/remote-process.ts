import { fork } from 'node:child_process';
import { flushCompileCache } from 'node:module';
import { fileURLToPath } from 'node:url';
import { type Child, inNamespace, watchChild } from './child.ts';

/** The functions that a process offers. Their arguments and results must be cloneable. */
export type Api<Functions> = { readonly [Name in keyof Functions]: (...parameters: never[]) => unknown };

interface Call {
  readonly id: number;
  readonly name: string;
  readonly parameters: readonly unknown[];
}

interface Result {
  readonly id: number;
  readonly result?: unknown;
  readonly problem?: string;
}

/** Serves the requests of the parent process. With its end this one ends. */
export function serveCalls<Functions extends Api<Functions>>(functions: Functions): void {
  // If the caller is gone, the failure to send a response cannot be reported.
  const send = (response: Result): void => void process.send?.(response, () => {});
  process.on('message', async ({ id, name, parameters }: Call) => {
    const asked = functions[name as keyof Functions];
    try {
      send({ id, result: await asked(...(parameters as never[])) });
    } catch (error) {
      send({ id, problem: error instanceof Error ? (error.stack ?? error.message) : String(error) });
    }
  });
  process.on('disconnect', () => process.exit(0));
  // A process that is killed would never save its compile cache.
  flushCompileCache();
}

/** A process that runs a program of the tests' or benchmarks' own. */
export interface Remote<Functions extends Api<Functions>> extends Child, AsyncDisposable {
  call<Name extends keyof Functions & string>(
    name: Name,
    ...parameters: Parameters<Functions[Name]>
  ): Promise<Awaited<ReturnType<Functions[Name]>>>;
}

/** Where a process lives. */
export interface RemoteOptions {
  /** The network namespace; default: this process's own. */
  readonly namespace?: string | undefined;
  /** Variables beside those of this process. */
  readonly environment?: Readonly<Record<string, string>>;
  /** Additional flags for Node. */
  readonly flags?: readonly string[];
  /** Receives what the process passes to `sendEvent`. */
  readonly onEvent?: (event: unknown) => void;
  /** Receives the process's stderr. Default: it is inherited. */
  readonly onStderr?: (text: string) => void;
}

/**
 * Starts a program that calls {@link serveCalls}.
 *
 * @param name - what its errors begin with; where `STREAMBUS_BENCH_PROFILES` names a directory, the profile of its CPU time is kept there under it
 */
export function startRemote<Functions extends Api<Functions>>(
  script: URL,
  name: string,
  { namespace, environment, flags = [], onEvent, onStderr }: RemoteOptions = {},
): Remote<Functions> {
  const directory = process.env['STREAMBUS_BENCH_PROFILES'];
  const profile =
    directory === undefined ? [] : ['--cpu-prof', `--cpu-prof-dir=${directory}`, `--cpu-prof-name=${name}.cpuprofile`];
  const command = ['--conditions=@streambus/source', ...flags, ...profile];
  const [execPath, execArgv] = inNamespace(namespace, process.execPath, command);
  const child = fork(fileURLToPath(script), {
    serialization: 'advanced',
    env: { ...process.env, ...environment },
    execPath,
    execArgv,
    stdio: ['inherit', 'inherit', onStderr === undefined ? 'inherit' : 'pipe', 'ipc'],
  });
  if (onStderr !== undefined) child.stderr?.setEncoding('utf8').on('data', onStderr);
  const watched = watchChild(child);
  const open = new Map<number, PromiseWithResolvers<unknown>>();
  let nextId = 0;
  child.on('message', (message: Result | { readonly event: unknown }) => {
    if ('event' in message) return onEvent?.(message.event);
    const { id, result, problem } = message;
    const call = open.get(id);
    open.delete(id);
    if (problem === undefined) call?.resolve(result);
    else call?.reject(new Error(`${name}: ${problem}`));
  });
  child.on('exit', (code, signal) => {
    for (const call of open.values()) call.reject(new Error(`${name} ended with ${signal ?? code}`));
  });
  return Object.assign(watched, {
    call(asked: string, ...parameters: readonly unknown[]) {
      const call = Promise.withResolvers<unknown>();
      const id = nextId++;
      open.set(id, call);
      child.send({ id, name: asked, parameters } satisfies Call, (error) => {
        if (error !== null) call.reject(error);
      });
      return call.promise as Promise<never>;
    },
    async [Symbol.asyncDispose]() {
      if (child.connected) child.disconnect();
      await watched.ended;
    },
  });
}
