import { execFile, execFileSync, type SpawnOptions, spawn } from 'node:child_process';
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
  const user = unprivilegedUser();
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
  stack.use(
    await startServer(
      join(programs, 'postgres'),
      ['-D', 'data', ...parameters],
      options,
      'ready to accept connections',
      'SIGQUIT',
    ),
  );
  const resources = stack.move();
  return {
    url: `postgres://postgres:${password}@127.0.0.1:${port}/postgres`,
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}

/** Whether PgBouncer is installed. */
export function hasPgBouncer(): boolean {
  return findPgBouncer() !== undefined;
}

/** Starts PgBouncer in front of a server of {@link startPostgres}. @param settings - those of pgbouncer.ini */
export async function startPgBouncer(
  serverUrl: string,
  settings: Readonly<Record<string, string>>,
): Promise<PostgresServer> {
  const program = findPgBouncer();
  if (program === undefined) throw new Error('PgBouncer is not installed: pgbouncer was not found');
  await using stack = new AsyncDisposableStack();
  const directory = stack.use(await makeTemporaryDirectory()).path;
  const url = new URL(serverUrl);
  const port = await freePort();
  const access = { auth_type: 'scram-sha-256', auth_file: 'users' };
  const all = { ...settings, ...access, listen_addr: '127.0.0.1', listen_port: port, unix_socket_dir: '' };
  const lines = Object.entries(all).map(([name, value]) => `${name} = ${value}`);
  const database = `postgres = host=${url.hostname} port=${url.port}`;
  await writeFile(join(directory, 'pgbouncer.ini'), ['[databases]', database, '[pgbouncer]', ...lines, ''].join('\n'));
  await writeFile(join(directory, 'users'), `"${url.username}" "${url.password}"\n`);
  const user = unprivilegedUser();
  if (user !== undefined)
    for (const name of ['.', 'pgbouncer.ini', 'users']) await chown(join(directory, name), user.uid, user.gid);
  stack.use(await startServer(program, ['pgbouncer.ini'], { ...user, cwd: directory }, 'process up', 'SIGKILL'));
  const resources = stack.move();
  url.port = String(port);
  return { url: url.href, [Symbol.asyncDispose]: () => resources.disposeAsync() };
}

/** Resolves when the server has logged `readyText`. Disposing of the result stops it with `signal`. */
async function startServer(
  program: string,
  parameters: readonly string[],
  options: SpawnOptions,
  readyText: string,
  signal: NodeJS.Signals,
): Promise<AsyncDisposable> {
  await using stack = new AsyncDisposableStack();
  const server = spawn(program, parameters, {
    ...options,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const ended = new Promise((resolve) => server.once('close', resolve).once('error', resolve));
  const stop = (): void => void server.kill(signal);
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
      if (log.includes(readyText)) resolve();
    });
    void ended.then(() => reject(new Error(`${program} ended before it was ready: ${log}`)));
  });
  return stack.move();
}

function findPgBouncer(): string | undefined {
  const directories = [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin'];
  return directories.map((one) => join(one, 'pgbouncer')).find((path) => existsSync(path));
}

/** PostgreSQL and PgBouncer refuse to run as root. */
function unprivilegedUser(): { uid: number; gid: number } | undefined {
  return process.getuid?.() === 0 ? { uid: idOfNobody('-u'), gid: idOfNobody('-g') } : undefined;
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
