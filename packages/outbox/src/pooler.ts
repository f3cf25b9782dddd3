import { ClientError } from '@streambus/client/parts';
import type { Database } from './database.ts';

/** The relay closes at this error: each further attempt could leave its lock and settings in a shared session. */
export class TransactionPoolerError extends ClientError {
  constructor() {
    const message =
      'the pool of the relay connects through a pooler in transaction or statement mode, which cannot hold its lock; ' +
      'give the relay a pool that connects directly or in session mode';
    super('CLIENT_INVALID', message);
  }
}

/** Whether two connections share a server process, or one of them changes its process. It changes no session. */
export async function shareSessions(first: Database, second: Database): Promise<boolean> {
  const pidsOf = new Map([first, second].map((connection) => [connection, new Set<unknown>()]));
  // Consecutive queries of one connection reveal a pooler that rotates its sessions; alternating ones, one that reuses the last.
  for (const connection of [first, first, second, second, first, second]) {
    const { rows } = await connection.query('select pg_backend_pid()::text as pid', []);
    pidsOf.get(connection)?.add((rows as { pid: string }[])[0]?.pid);
  }
  const pids = [...pidsOf.values()].flatMap((own) => [...own]);
  return pids.length > 2 || pids[0] === pids[1];
}
