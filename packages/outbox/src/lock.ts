import { type Clock, delay } from '@streambus/runtime';
import type { Session } from './session.ts';
import type { OutboxTable } from './table.ts';

/** Another relay has taken the lock between two transactions. Nothing is in flight then, so this is not reported. */
export class LockLostError extends Error {}

/** The lock that makes a relay the active one. Both kinds use the same advisory lock, and so exclude each other. */
export interface RelayLock {
  readonly tableOid: string;
  /** Precedes every use of the table. @throws LockLostError */
  hold(): Promise<void>;
  /** Commits the changes since {@link hold}. Another relay may then work until the next one. */
  commit(): Promise<void>;
}

/** A lock that is still free after this time is probably not just between two transactions of an active relay. */
const takeoverDelayMs = 50;

/** @returns undefined if another relay has the lock */
export async function tryLock(table: OutboxTable, session: Session, clock: Clock): Promise<RelayLock | undefined> {
  const tableOid = await table.tryLock(session, session.isDirect ? 'session' : 'statement');
  if (tableOid === undefined) return undefined;
  if (session.isDirect) return { tableOid, hold: async () => {}, commit: async () => {} };
  await delay(clock, takeoverDelayMs, session.ended);
  return {
    tableOid,
    async hold() {
      if (session.isInTransaction) return;
      await session.begin();
      if (await table.tryLockInTransaction(session, tableOid)) return;
      await session.commit();
      throw new LockLostError();
    },
    commit: () => session.commit(),
  };
}
