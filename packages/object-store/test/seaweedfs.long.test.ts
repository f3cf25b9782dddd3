import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createNodeDisk, freePort, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type ObjectStore, openS3Store, signRequest } from '../src/index.ts';
import { objectStoreCompliance } from '../src/testing/index.ts';

const program = process.env['TEST_SEAWEEDFS'] ?? 'weed';
const isInstalled = spawnSync(program, ['version']).status === 0;
const keys = { accessKeyId: 'test', secretAccessKey: 'test-secret' };
const bytes = new TextEncoder().encode('content');

/** Starts all parts of SeaweedFS in one process, on loopback and without telemetry. */
async function startSeaweed(directory: string): Promise<{ readonly child: ChildProcess; readonly endpoint: string }> {
  const credentials = [{ accessKey: keys.accessKeyId, secretKey: keys.secretAccessKey }];
  const identities = [{ name: 'test', credentials, actions: ['Admin', 'Read', 'Write', 'List'] }];
  writeFileSync(join(directory, 's3.json'), JSON.stringify({ identities }));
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
  const child = spawn(program, ['server', ...flags], { cwd: directory, env, stdio: 'ignore' });
  return { child, endpoint: `http://127.0.0.1:${ports.get('s3.port')}` };
}

describe.skipIf(!isInstalled)('SeaweedFS as ObjectStore (needs weed on the PATH, or in TEST_SEAWEEDFS)', () => {
  let directory = '';
  let child: ChildProcess | undefined;
  let endpoint = '';
  let opened = 0;

  function open({ bucket = 'bucket', secret = keys.secretAccessKey } = {}): ObjectStore {
    const environment = { AWS_ACCESS_KEY_ID: keys.accessKeyId, AWS_SECRET_ACCESS_KEY: secret };
    const store = openS3Store(
      { bucket, prefix: `test-${opened++}`, endpoint },
      { clock: nodeClock, random: nodeRandom, disk: createNodeDisk(), environment },
    );
    onTestFinished(() => store.close());
    return store;
  }

  /** Sends a signed PUT that the store has no method for. */
  async function put(path: string, body = '', headers: Readonly<Record<string, string>> = {}): Promise<number> {
    const url = new URL(path, endpoint);
    const bodyHash = createHash('sha256').update(body).digest('hex');
    const scope = { region: 'us-east-1', timeMs: nodeClock.wallTimeMs() };
    const signed = signRequest({ method: 'PUT', url, headers, bodyHash }, keys, scope);
    const response = await fetch(url, { method: 'PUT', headers: signed, body });
    await response.arrayBuffer();
    return response.status;
  }

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'seaweedfs-'));
    ({ child, endpoint } = await startSeaweed(directory));
    const starting = { timeout: 120_000, interval: 200 };
    await vi.waitFor(async () => expect([200, 409]).toContain(await put('/bucket')), starting);
    // The volume server joins later.
    await vi.waitFor(async () => expect(await put('/bucket/ready', 'ready')).toBe(200), starting);
  });

  afterAll(async () => {
    if (child?.kill('SIGKILL')) await once(child, 'exit');
    rmSync(directory, { recursive: true, force: true });
  });

  // SeaweedFS stores a backslash as a slash, so the next test replaces the case with all characters.
  const cases = objectStoreCompliance.filter(({ name }) => !name.startsWith('keys: may have any character'));
  it.each(cases)('$name', ({ run }) => run({ store: open() }));

  it('keeps keys with special characters other than the backslash', async () => {
    const store = open();
    const written = ['%2F', 'a b+c', 'colon:*|', 'plus+&=?#', 'quote\'"<>&amp;', '~', 'Ünïcödé/✓'];
    for (const key of written) await store.put(key, bytes);
    expect((await store.list().next()).value?.objects.map(({ key }) => key)).toEqual(written);
  });

  it('tells a wrong key and a missing bucket from a missing object', async () => {
    await expect(open({ secret: 'wrong' }).get('a')).rejects.toMatchObject({ code: 'STORE_DENIED' });
    await expect(open({ bucket: 'missing' }).get('a')).rejects.toMatchObject({ code: 'STORE_MISSING' });
    await expect(open({ bucket: 'missing' }).list().next()).rejects.toMatchObject({ code: 'STORE_MISSING' });
    await expect(open().get('a')).rejects.toMatchObject({ code: 'STORE_NOT_FOUND' });
  });

  it('writes and removes objects in a bucket with Object Lock and a default retention', async () => {
    expect(await put('/locked', '', { 'x-amz-bucket-object-lock-enabled': 'true' })).toBe(200);
    const rule = '<Rule><DefaultRetention><Mode>GOVERNANCE</Mode><Days>1</Days></DefaultRetention></Rule>';
    const lock = `<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled>${rule}</ObjectLockConfiguration>`;
    expect(await put('/locked?object-lock=', lock)).toBe(200);
    const store = open({ bucket: 'locked' });
    await store.put('a', bytes, { ifAbsent: true });
    expect(await store.stat('a')).toMatchObject({ sizeBytes: bytes.length });
    await expect(store.put('a', bytes, { ifAbsent: true })).rejects.toMatchObject({ code: 'STORE_CONDITION_FAILED' });
    await store.remove(['a']);
    expect(await store.stat('a')).toBeUndefined();
  });
});
