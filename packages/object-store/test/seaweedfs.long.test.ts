import { createHash } from 'node:crypto';
import { createNodeDisk, freePort, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { hasSeaweedFs, type S3Server, startSeaweedFs } from '@streambus-testing/processes';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type ObjectStore, openS3Store, signRequest } from '../src/index.ts';
import { objectStoreCompliance } from '../src/testing/index.ts';

const bytes = new TextEncoder().encode('content');

describe.skipIf(!hasSeaweedFs())('SeaweedFS as ObjectStore (needs weed on the PATH, or in TEST_SEAWEEDFS)', () => {
  let server: S3Server;
  let opened = 0;

  function open({ bucket = 'bucket', secret = server.environment.AWS_SECRET_ACCESS_KEY } = {}): ObjectStore {
    const environment = { ...server.environment, AWS_SECRET_ACCESS_KEY: secret };
    const store = openS3Store(
      { bucket, prefix: `test-${opened++}`, endpoint: server.endpoint },
      { clock: nodeClock, random: nodeRandom, disk: createNodeDisk(), environment },
    );
    onTestFinished(() => store.close());
    return store;
  }

  /** Sends a signed PUT that the store has no method for. */
  async function put(path: string, body = '', headers: Readonly<Record<string, string>> = {}): Promise<number> {
    const url = new URL(path, server.endpoint);
    const { AWS_ACCESS_KEY_ID: accessKeyId, AWS_SECRET_ACCESS_KEY: secretAccessKey } = server.environment;
    const bodyHash = createHash('sha256').update(body).digest('hex');
    const scope = { region: 'us-east-1', timeMs: nodeClock.wallTimeMs() };
    const signed = signRequest({ method: 'PUT', url, headers, bodyHash }, { accessKeyId, secretAccessKey }, scope);
    const response = await fetch(url, { method: 'PUT', headers: signed, body });
    await response.arrayBuffer();
    return response.status;
  }

  beforeAll(async () => {
    server = await startSeaweedFs('bucket', freePort);
  });

  afterAll(() => server?.[Symbol.asyncDispose]());

  // Unlike S3, SeaweedFS treats keys as paths of files. The next two tests replace the cases that this concerns.
  const differing = /^keys: (may have any character|may have long names|a prefix is not|an object and one below)/;
  const cases = objectStoreCompliance.filter(({ name }) => !differing.test(name));
  it.each(cases)('$name', ({ run }) => run({ store: open() }));

  it('keeps keys with special characters other than the backslash', async () => {
    const store = open();
    const written = ['%2F', 'a b+c', 'colon:*|', 'plus+&=?#', 'quote\'"<>&amp;', '~', 'Ünïcödé/✓'];
    for (const key of written) await store.put(key, bytes);
    expect((await store.list().next()).value?.objects.map(({ key }) => key)).toEqual(written);
  });

  it('refuses a name above 255 bytes, and a new object at the prefix of another', async () => {
    const store = open();
    const key = `a/${'b'.repeat(255)}`;
    await store.put(key, bytes);
    await expect(store.put(`${key}b`, bytes)).rejects.toThrow('KeyTooLongError');
    await expect(store.put('a', bytes, { ifAbsent: true })).rejects.toMatchObject({ code: 'STORE_CONDITION_FAILED' });
    expect((await store.list().next()).value?.objects).toEqual([{ key, sizeBytes: bytes.length }]);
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
