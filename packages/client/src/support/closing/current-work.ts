import { AsyncLocalStorage } from 'node:async_hooks';

/** Application code that `close` waits for, such as a record handler. */
export interface CurrentWork {
  isOver: boolean;
  readonly client: object;
  readonly outer: CurrentWork | undefined;
}

const current = new AsyncLocalStorage<CurrentWork | undefined>();

const begin = (client: object): CurrentWork => ({ client, isOver: false, outer: current.getStore() });

/** Calls a handler. While it runs, {@link isCalledByWork} is true for everything that it calls and awaits. */
export async function callHandler<Result>(
  client: object,
  handler: () => Result | Promise<Result>,
  onEnd?: () => unknown,
): Promise<Awaited<Result>> {
  const work = begin(client);
  try {
    return await current.run(work, handler);
  } catch (thrown) {
    throw toInspectable(thrown);
  } finally {
    work.isOver = true;
    onEnd?.();
  }
}

/** Callers classify failures with `instanceof`, which throws for a revoked proxy. */
function toInspectable(thrown: unknown): unknown {
  try {
    if (thrown !== undefined && thrown !== null) Object.getPrototypeOf(thrown);
    return thrown;
  } catch (cause) {
    return new Error('a handler threw a value that cannot be inspected', { cause });
  }
}

/** Like {@link callHandler}, for the body of the calling loop. The caller uses `isOver` to mark when the body runs. */
export function enterLoop(client: object): CurrentWork {
  const work = begin(client);
  current.enterWith(work);
  return work;
}

/** Whether the caller is code that `close` waits for, so that awaiting `close` would deadlock. */
export function isCalledByWork(client: object): boolean {
  for (let work = current.getStore(); work !== undefined; work = work.outer)
    if (work.client === client && !work.isOver) return true;
  return false;
}
