import { execFile, execFileSync, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { chown, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { freePort } from '@streambus/runtime/node';
import { makeTemporaryDirectory } from '@streambus-testing/processes';

/** A PostgreSQL server on a loopback port. Disposing of it stops it and removes its data. */
export interface PostgresServer extends AsyncDisposable {
  /** The connection string of the superuser. */
  readonly url: string;
}

/** Whether PostgreSQL's server is installed. */
export function hasPostgres(): boolean {
  return findPrograms() !== undefined;
}

/** Starts a server with an empty database in a temporary directory. @param settings - those of postgresql.conf */
export async function startPostgres(settings: Readonly<Record<string, string>> = {}): Promise<PostgresServer> {
  const programs = findPrograms();
  if (programs === undefined) throw new Error('PostgreSQL is not installed: initdb and postgres were not found');
  await using stack = new AsyncDisposableStack();
  const directory = stack.use(await makeTemporaryDirectory()).path;
  // PostgreSQL refuses to run as root.
  const user = process.getuid?.() === 0 ? { uid: idOfNobody('-u'), gid: idOfNobody('-g') } : undefined;
  const password = randomUUID();
  await writeFile(join(directory, 'password'), password);
  if (user !== undefined)
    for (const path of [directory, join(directory, 'password')]) await chown(path, user.uid, user.gid);
  const options = { ...user, cwd: directory };
  const access = ['--username=postgres', '--auth=scram-sha-256', '--pwfile=password'];
  await promisify(execFile)(
    join(programs, 'initdb'),
    ['--pgdata=data', '--no-sync', '--encoding=UTF8', '--locale=C', ...access],
    options,
  );
  const port = await freePort();
  const all = { ...settings, port, listen_addresses: '127.0.0.1', unix_socket_directories: '' };
  const parameters = Object.entries(all).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
  const server = spawn(join(programs, 'postgres'), ['-D', 'data', ...parameters], {
    ...options,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const ended = new Promise((resolve) => server.once('close', resolve).once('error', resolve));
  const stop = (): void => void server.kill('SIGQUIT');
  process.once('exit', stop);
  stack.defer(async () => {
    process.off('exit', stop);
    stop();
    await ended;
  });
  await new Promise<void>((resolve, reject) => {
    let log = '';
    server.stderr.setEncoding('utf8').on('data', (text: string) => {
      log = log.slice(-4096) + text;
      if (log.includes('ready to accept connections')) resolve();
    });
    void ended.then(() => reject(new Error(`PostgreSQL ended before it was ready: ${log}`)));
  });
  const resources = stack.move();
  return {
    url: `postgres://postgres:${password}@127.0.0.1:${port}/postgres`,
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}

/** Debian keeps the server's programs off the PATH, in a directory for each major version. */
function findPrograms(): string | undefined {
  const debian = '/usr/lib/postgresql';
  const versions = existsSync(debian) ? readdirSync(debian).sort((a, b) => Number(b) - Number(a)) : [];
  const directories = [
    ...versions.map((one) => join(debian, one, 'bin')),
    ...(process.env['PATH'] ?? '').split(delimiter),
  ];
  return directories.find((one) => existsSync(join(one, 'initdb')) && existsSync(join(one, 'postgres')));
}

function idOfNobody(flag: '-u' | '-g'): number {
  return Number(execFileSync('id', [flag, 'nobody'], { encoding: 'utf8' }));
}
