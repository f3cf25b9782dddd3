import { callSafely, type Logger, silentLogger } from '@streambus/runtime';
import type { RaftNodeObserver } from '../api/observer.ts';

export const observerMethods: readonly (keyof RaftNodeObserver)[] = [
  'onCommit',
  'onAppend',
  'onApply',
  'onSnapshot',
  'onSnapshotSent',
  'onSnapshotReceived',
  'onRestore',
];

/** Wraps a callback that only watches the node. Without a logger, its errors become process warnings. */
export function isolated<Arguments extends readonly unknown[]>(
  callback: (...given: Arguments) => unknown,
  what: string,
  logger: Logger,
): (...given: Arguments) => void {
  const name = `${what} of a Raft node`;
  const log = logger === silentLogger ? undefined : logger;
  return (...given) => callSafely(name, () => callback(...given), log);
}

export function isolateObserver(observer: RaftNodeObserver, logger: Logger): RaftNodeObserver {
  const methods = observerMethods.flatMap((name) => {
    const method: ((durationMs: number, amount: number) => void) | undefined = observer[name];
    return method === undefined ? [] : [[name, isolated(method.bind(observer), `observer.${name}`, logger)] as const];
  });
  return Object.fromEntries(methods);
}
