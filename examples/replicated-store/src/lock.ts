import { defineTable, type Transaction } from '@streambus/raft-node';

/** A released lock keeps its row, so that its tokens never repeat. */
const locks = defineTable<{ token: number; expiresMs: number }>({ name: 'locks' });

/**
 * Takes a lock that is free or has expired. A holder can be paused beyond its lease, and clocks differ, so pass the
 * token with every write: the resource must reject a token below the highest that it has seen.
 *
 * @param nowMs - Unix time in milliseconds
 * @returns the fencing token; undefined if the lock is held
 */
export function acquire(tx: Transaction, name: string, leaseMs: number, nowMs: number): number | undefined {
  const { token, expiresMs } = tx.get(locks, name) ?? { token: 0, expiresMs: 0 };
  if (expiresMs > nowMs) return undefined;
  tx.set(locks, name, { token: token + 1, expiresMs: nowMs + leaseMs });
  return token + 1;
}

/** @returns false if the lock has a later holder, who keeps it */
export function release(tx: Transaction, name: string, token: number): boolean {
  if (tx.get(locks, name)?.token !== token) return false;
  tx.set(locks, name, { token, expiresMs: 0 });
  return true;
}
