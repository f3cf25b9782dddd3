import { mkdir, writeFile } from 'node:fs/promises';
import { freePort, hasProgram, runProgram, startLineProcess } from '@streambus-testing/harness';

const serverModule = 'github.com/nats-io/nats-server/v2@v2.15.4';
const buildTimeoutMs = 900_000;

export interface NatsServers extends AsyncDisposable {
  /** host:port for clients, by server name. */
  readonly addresses: ReadonlyMap<string, string>;
  readonly pids: readonly number[];
}

/** Builds the server into `directory`. Only the first build is slow, because Go caches compiled packages. */
async function buildNats(directory: string): Promise<{ binary: string } | { skipped: string }> {
  if (!hasProgram('go')) return { skipped: 'this machine has no go' };
  const options = { environment: { GOBIN: directory }, timeoutMs: buildTimeoutMs };
  const { code, stderr } = await runProgram('go', ['install', serverModule], options);
  if (code === 0) return { binary: `${directory}/nats-server` };
  return { skipped: `go install ${serverModule} ended with ${code}: ${stderr.trim()}` };
}

/** Returns the server in `PATH`, or else builds one into `directory`. */
export async function findNats(directory: string): Promise<string> {
  // `hasProgram` passes `-V`, with which this server starts.
  const isInstalled = await runProgram('nats-server', ['--version']).then(
    () => true,
    () => false,
  );
  const built = isInstalled ? { binary: 'nats-server' } : await buildNats(directory);
  if ('skipped' in built) throw new Error(built.skipped);
  return built.binary;
}

/**
 * Starts three servers. They may not be listening yet when this resolves.
 *
 * @param syncs - whether they sync every write, which by default NATS does not
 */
export async function startNatsServers(binary: string, directory: string, syncs: boolean): Promise<NatsServers> {
  const servers: { readonly name: string; readonly client: string; readonly peer: string }[] = [];
  for (const id of [1, 2, 3])
    servers.push({
      name: `nats-${id}`,
      client: `127.0.0.1:${await freePort()}`,
      peer: `127.0.0.1:${await freePort()}`,
    });
  const routes = servers.map(({ peer }) => `nats-route://${peer}`);
  await mkdir(directory, { recursive: true });
  await using stack = new AsyncDisposableStack();
  const pids: number[] = [];
  for (const { name, client, peer } of servers) {
    const file = `${directory}/${name}.json`;
    const config = {
      server_name: name,
      listen: client,
      jetstream: { store_dir: `${directory}/${name}`, ...(syncs && { sync_interval: 'always' }) },
      cluster: { name: 'bench', listen: peer, routes },
    };
    await writeFile(file, JSON.stringify(config, null, 2));
    pids.push(stack.use(startLineProcess(binary, ['--config', file])).pid);
  }
  const owned = stack.move();
  return {
    addresses: new Map(servers.map(({ name, client }) => [name, client])),
    pids,
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}
