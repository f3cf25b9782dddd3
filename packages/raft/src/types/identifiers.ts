import { assertSafeCount, type Brand } from '@streambus/runtime';

/** Id of a node: an integer from 1. 0 means no node ({@link noNode}). */
export type NodeId = Brand<number, 'NodeId'>;

/** A term (dissertation, section 3.3): an integer that only grows; 0 before the first election. */
export type Term = Brand<number, 'Term'>;

/** Position of an entry in the log, from 1. 0 means before the first entry. */
export type LogIndex = Brand<number, 'LogIndex'>;

/**
 * Converts a number to a {@link NodeId}.
 *
 * @throws InvariantError when it is not an integer from 0 to 2^53-1
 */
export function nodeId(value: number): NodeId {
  assertSafeCount(value, 'node id');
  return value as NodeId;
}

/**
 * Converts a number to a {@link Term}.
 *
 * @throws InvariantError when it is not an integer from 0 to 2^53-1
 */
export function term(value: number): Term {
  assertSafeCount(value, 'term');
  return value as Term;
}

/**
 * Converts a number to a {@link LogIndex}.
 *
 * @throws InvariantError when it is not an integer from 0 to 2^53-1
 */
export function logIndex(value: number): LogIndex {
  assertSafeCount(value, 'log index');
  return value as LogIndex;
}

/** No node: for example an unknown leader, or no vote. */
export const noNode: NodeId = nodeId(0);

/** The term before the first election. */
export const zeroTerm: Term = term(0);

/** The index before the first entry. */
export const zeroIndex: LogIndex = logIndex(0);

/** Recipient of storage writes in the asynchronous mode: the append thread of this node. */
export const localAppendThread: NodeId = nodeId(Number.MAX_SAFE_INTEGER);

/** Recipient of committed entries in the asynchronous mode: the apply thread of this node. */
export const localApplyThread: NodeId = nodeId(Number.MAX_SAFE_INTEGER - 1);

/**
 * Whether this is the id of a local thread, whose messages go to the storage or the state machine and never to the
 * network.
 */
export function isLocalThread(id: NodeId): boolean {
  return id === localAppendThread || id === localApplyThread;
}

/** No limit, for the byte limits of this package. */
export const noLimit: number = Number.MAX_SAFE_INTEGER;

/**
 * Arithmetic on indexes that are known to be safe, without checking again.
 *
 * @internal
 */
export function asIndex(value: number): LogIndex {
  return value as LogIndex;
}

/** @internal */
export function asTerm(value: number): Term {
  return value as Term;
}

/** @internal */
export function minIndex(a: LogIndex, b: LogIndex): LogIndex {
  return a < b ? a : b;
}

/** @internal */
export function maxIndex(a: LogIndex, b: LogIndex): LogIndex {
  return a > b ? a : b;
}

/** @internal */
export function termBefore(value: Term): Term {
  return term(value - 1);
}

/** @internal */
export function nextTerm(value: Term): Term {
  return term(value + 1);
}
