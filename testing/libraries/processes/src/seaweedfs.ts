import { spawn, spawnSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { watchChild } from './child.ts';
import { eventually } from './deadline.ts';
import { makeTemporaryDirectory } from './temporary-directory.ts';

/** An S3 server on loopback. Disposing of it stops it and removes its data. */
export interface S3Server extends AsyncDisposable {
  readonly endpoint: string;
  /** The credentials of an administrator, as the variables of the AWS SDKs. */
  readonly environment: { readonly AWS_ACCESS_KEY_ID: string; readonly AWS_SECRET_ACCESS_KEY: string };
}

const program = process.env['TEST_SEAWEEDFS'] ?? 'weed';
const environment = { AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test-secret' };

/** Whether `weed` is on the PATH, or in `TEST_SEAWEEDFS`. */
export function hasSeaweedFs(): boolean {
  return spawnSync(program, ['version']).status === 0;
}

/** Starts all parts of SeaweedFS in one process, without telemetry. Resolves when the bucket takes objects. */
export async function startSeaweedFs(bucket: string, freePort: () => Promise<number>): Promise<S3Server> {
  await using stack = new AsyncDisposableStack();
  const directory = stack.use(await makeTemporaryDirectory()).path;
  const credentials = [{ accessKey: environment.AWS_ACCESS_KEY_ID, secretKey: environment.AWS_SECRET_ACCESS_KEY }];
  const identities = [{ name: 'test', credentials, actions: ['Admin', 'Read', 'Write', 'List'] }];
  await writeFile(join(directory, 's3.json'), JSON.stringify({ identities }));
  const ports = new Map<string, number>();
  for (const part of ['master', 'volume', 'filer', 's3'])
    for (const name of [`${part}.port`, `${part}.port.grpc`]) ports.set(name, await freePort());
  const options = {
    ...Object.fromEntries(ports),
    dir: directory,
    ip: '127.0.0.1',
    'ip.bind': '127.0.0.1',
    'master.telemetry': false,
    'master.volumeSizeLimitMB': 64,
    'volume.max': 50,
    'volume.minFreeSpace': '100MiB',
    'filer.localSocket': join(directory, 'filer.sock'),
    s3: true,
    's3.ip.bind': '127.0.0.1',
    's3.config': join(directory, 's3.json'),
    's3.localSocket': join(directory, 's3.sock'),
    's3.port.iceberg': 0,
  };
  const flags = Object.entries(options).map(([name, value]) => `-${name}=${value}`);
  const env = { PATH: process.env['PATH'], HOME: directory, TMPDIR: directory };
  const server = spawn(program, ['server', ...flags], { cwd: directory, env, stdio: 'ignore' });
  stack.defer(watchChild(server).kill);
  // A bucket is a directory of the filer. An object of this size also needs the volume server, which joins later.
  const object = `http://127.0.0.1:${ports.get('filer.port')}/buckets/${bucket}/ready`;
  await awaitStatus(object, { method: 'PUT', body: 'ready'.repeat(1000) }, 201);
  const endpoint = `http://127.0.0.1:${ports.get('s3.port')}`;
  await awaitStatus(`${endpoint}/${bucket}`, {}, 403);
  const resources = stack.move();
  return { endpoint, environment, [Symbol.asyncDispose]: () => resources.disposeAsync() };
}

async function awaitStatus(url: string, request: RequestInit, expected: number): Promise<void> {
  const statusOf = (response: Response): Promise<number> => response.arrayBuffer().then(() => response.status);
  await eventually(
    () => fetch(url, request).then(statusOf, String),
    (status) => status === expected,
  );
}
