import { mkdir } from 'node:fs/promises';
import { freePort, startLineProcess } from '@streambus-testing/harness';

/** Redis's names for when a write reaches the disk. */
export type RedisSync = 'always' | 'everysec';

export interface RedisServer extends AsyncDisposable {
  readonly pid: number;
  /** The connection options for BullMQ. */
  readonly connection: { readonly host: string; readonly port: number; readonly maxRetriesPerRequest: null };
}

/** Starts Redis as BullMQ's production guide recommends: with an append-only file, and without eviction. */
export async function startRedis(directory: string, sync: RedisSync): Promise<RedisServer> {
  const port = await freePort();
  const dir = `${directory}/redis-${port}`;
  await mkdir(dir);
  const persistence = { dir, appendonly: 'yes', appendfsync: sync, save: '', 'maxmemory-policy': 'noeviction' };
  const settings = { port, bind: '127.0.0.1', ...persistence };
  const parameters = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, String(value)]);
  const server = startLineProcess('redis-server', parameters);
  await server.until('Redis is ready', (lines) => lines.some((line) => line.includes('Ready to accept connections')));
  return {
    pid: server.pid,
    connection: { host: '127.0.0.1', port, maxRetriesPerRequest: null },
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}
