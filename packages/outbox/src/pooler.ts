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

/**
 * A busy pooler can assign its sessions as one in session mode would, by chance. With two sessions and a random
 * choice, that happens in one of 32 rounds, and in six rounds in a row once in 2^35 probes.
 */
const probeRounds = 6;

/** Whether two connections share a server process, or one of them changes its process. It changes no session. */
export async function shareSessions(first: Database, second: Database): Promise<boolean> {
  const pidOf = new Map<Database, string | undefined>();
  for (let round = 0; round < probeRounds; round++) {
    // Consecutive queries of one connection reveal a pooler that rotates its sessions; alternating ones, one that reuses the last.
    for (const connection of [first, first, second, second, first, second]) {
      const { rows } = await connection.query('select pg_backend_pid()::text as pid', []);
      const pid = (rows as { pid: string }[])[0]?.pid;
      if (pid !== (pidOf.get(connection) ?? pid)) return true;
      pidOf.set(connection, pid);
      if (pidOf.get(first) === pidOf.get(second)) return true;
    }
  }
  return false;
}
