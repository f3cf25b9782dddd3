import { type Deferred, toError } from '@streambus/runtime';

/** The `ipc` channel of a process, from either side. */
export interface ProcessChannel {
  readonly connected: boolean;
  send(message: object, callback: (error: Error | null) => void): boolean;
  on(event: 'message', listener: (message: unknown) => void): unknown;
  once(event: 'disconnect', listener: () => void): unknown;
}

type Method = (...parameters: never[]) => unknown;

interface Call {
  readonly call: number;
  readonly method: string;
  readonly parameters: readonly unknown[];
}

interface Reply {
  readonly replyTo: number;
  readonly result?: unknown;
  readonly error?: string;
}

/** Calls a method of the other process. Rejects if that ends first. */
export type CallProcess = (method: string, ...parameters: readonly unknown[]) => Promise<unknown>;

/**
 * Connects two processes that call each other's methods.
 *
 * @param methods - the methods that the other side may call
 */
export function connectProcess(channel: ProcessChannel, methods: Readonly<Record<string, Method>>): CallProcess {
  const waiting = new Map<number, Deferred<unknown>>();
  let lastId = 0;
  const send = (message: Call | Reply): void => {
    // A process that has ended gets no message, and its calls are rejected by `disconnect`.
    if (channel.connected) channel.send(message, () => {});
  };
  const reply = async ({ call, method, parameters }: Call): Promise<void> => {
    try {
      send({ replyTo: call, result: await methods[method]?.(...(parameters as never[])) });
    } catch (thrown) {
      send({ replyTo: call, error: toError(thrown).message });
    }
  };
  channel.on('message', (message) => {
    if (isCall(message)) return void reply(message);
    const { replyTo: id, result, error } = message as Reply;
    if (error === undefined) waiting.get(id)?.resolve(result);
    else waiting.get(id)?.reject(new Error(error));
    waiting.delete(id);
  });
  const ended = (): Error => new Error('the process of the broker has ended');
  channel.once('disconnect', () => {
    for (const { reject } of waiting.values()) reject(ended());
    waiting.clear();
  });
  return async (method, ...parameters) => {
    if (!channel.connected) throw ended();
    const result = Promise.withResolvers<unknown>();
    waiting.set(++lastId, result);
    send({ call: lastId, method, parameters });
    return result.promise;
  };
}

function isCall(message: unknown): message is Call {
  return typeof message === 'object' && message !== null && 'call' in message;
}
