import { Server, Socket } from 'node:net';
import { expectProgrammingErrors } from '@streambus/runtime/testing';

const ownPorts = new Set<string>();

/** Lets calls connect to a server that the test has started in another process. */
export function allowPort(port: number): void {
  ownPorts.add(String(port));
}

let onForeignConnection: ((error: Error) => void) | undefined;

// A misused option may fall back to a default address. Calls reach only the servers of the test.
const { listen } = Server.prototype;
Server.prototype.listen = function (this: Server, ...args: unknown[]) {
  this.prependOnceListener('listening', () => {
    const address = this.address();
    ownPorts.add(String(typeof address === 'string' ? address : address?.port));
  });
  return Reflect.apply(listen, this, args);
};
const { connect } = Socket.prototype;
Socket.prototype.connect = function (this: Socket, ...args: unknown[]) {
  const [first, second] = args.flat();
  const target = typeof first === 'object' ? first : { port: first, host: typeof second === 'string' ? second : null };
  const { host, port, path } = target as { host?: string | null; port?: unknown; path?: string | null };
  if (ownPorts.has(String(path ?? port)) && ['localhost', '127.0.0.1', '::1'].includes(host ?? 'localhost'))
    return Reflect.apply(connect, this, args);
  const error = new Error(`a connection to ${path ?? `${host}:${port}`}, which is not a server of this test`);
  onForeignConnection?.(error);
  process.nextTick(() => this.destroy(error));
  return this;
};

export interface Watched extends Disposable {
  readonly warnings: readonly unknown[];
  /** Uncaught errors, unhandled rejections, and connections to other servers. */
  readonly escaped: readonly unknown[];
  /** What the product has reported as its own bug. */
  readonly programmingErrors: readonly Error[];
}

/** Collects what would otherwise end the process or appear in its output. */
export function watchProcess(): Watched {
  const warnings: unknown[] = [];
  const escaped: unknown[] = [];
  const onEscaped = (thrown: unknown): void => void escaped.push(thrown);
  const emitter: NodeJS.EventEmitter = process;
  const restorers = ['uncaughtException', 'unhandledRejection'].map((event) => {
    const others = emitter.listeners(event);
    emitter.removeAllListeners(event).on(event, onEscaped);
    return () => {
      emitter.off(event, onEscaped);
      for (const listener of others) emitter.on(event, listener as () => void);
    };
  });
  const { emitWarning } = process;
  process.emitWarning = (warning) => void warnings.push(warning);
  onForeignConnection = onEscaped;
  const expected = expectProgrammingErrors();
  return {
    warnings,
    escaped,
    programmingErrors: expected.errors,
    [Symbol.dispose]() {
      expected[Symbol.dispose]();
      onForeignConnection = undefined;
      process.emitWarning = emitWarning;
      for (const restore of restorers) restore();
    },
  };
}
