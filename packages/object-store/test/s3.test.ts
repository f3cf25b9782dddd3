import { nodeClock, nodeRandom } from '@streambus/runtime/node';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import {
  type ObjectStore,
  openObjectStore,
  openS3Store,
  requireConditions,
  type S3Options,
  signRequest,
} from '../src/index.ts';
import { type FakeS3, s3Failure as failure, startFakeS3 } from '../src/testing/index.ts';

const keys = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'secret' };
const silenceMs = 30_000;
const bytes = new TextEncoder().encode('content');
let server: FakeS3;
let stores: ObjectStore[];
/** Ends requests as if nothing had happened for too long. */
let silences: Set<() => void>;

beforeEach(async () => {
  server = await startFakeS3();
  stores = [];
  silences = new Set();
});

afterEach(async () => {
  for (const store of stores) await store.close();
  await server.close();
});

interface Given {
  readonly environment?: Readonly<Record<string, string>>;
  readonly files?: Readonly<Record<string, string>>;
  readonly options?: Partial<S3Options>;
  readonly clock?: typeof nodeClock;
}

async function open({ environment = keys, files = {}, options, clock }: Given = {}): Promise<ObjectStore> {
  const disk = createMemoryDisk({ directories: ['/files'] });
  for (const [path, text] of Object.entries(files)) {
    const file = await disk.open(path, 'create');
    await file.write([new TextEncoder().encode(text)], 0);
    await file.close();
  }
  const setTimer = (ms: number, call: () => void) => {
    // Pauses between attempts pass at once.
    if (ms < silenceMs) return nodeClock.setTimer(ms / 100, call);
    silences.add(call);
    return { cancel: () => void silences.delete(call) };
  };
  const store = openS3Store(
    { bucket: 'bucket', endpoint: server.endpoint, ...options },
    { clock: clock ?? { ...nodeClock, setTimer }, random: nodeRandom, disk, environment },
  );
  stores.push(store);
  return store;
}

/** Gives these answers first, and the server's own afterwards. */
function first(...faults: ReturnType<FakeS3['fault']>[]): void {
  server.fault = () => {
    const fault = faults.shift();
    if (fault === 'hang') for (const end of [...silences]) end();
    return fault;
  };
}

const keyIds = () =>
  server.requests.map(({ headers }) => /Credential=([^/]+)/.exec(headers.authorization ?? '')?.[1] ?? 'none');

describe('signatures', () => {
  it('are those of the example in the documentation of AWS', () => {
    const { authorization } = signRequest(
      {
        method: 'GET',
        url: new URL('https://examplebucket.s3.amazonaws.com/test.txt'),
        headers: { range: 'bytes=0-9' },
        bodyHash: 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855',
      },
      { accessKeyId: 'AKIAIOSFODNN7EXAMPLE', secretAccessKey: 'wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY' },
      { region: 'us-east-1', timeMs: Date.parse('2013-05-24T00:00:00Z') },
    );
    expect(authorization).toMatch(/Signature=f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41$/);
  });
});

describe('a store that fails for a while', () => {
  it('is asked again when it is busy, cuts a response or is silent', async () => {
    const store = await open();
    first(
      failure(503, 'SlowDown'),
      failure(500, 'InternalError'),
      'cut',
      'hang',
      failure(409, 'ConditionalRequestConflict'),
    );
    await store.put('a', bytes, { ifAbsent: true });
    first('cut', 'hang', 'cut');
    expect((await store.get('a')).bytes).toEqual(Buffer.from(bytes));
    expect(server.requests).toHaveLength(10);
  });

  it('knows its own object when the response to a write was lost', async () => {
    const store = await open();
    first('lost');
    await store.put('a', bytes, { ifAbsent: true });
    const upload = await store.startUpload('b');
    await upload.addPart(bytes);
    first('lost');
    await upload.complete({ ifAbsent: true });
    first('lost');
    await store.put('c', bytes);
    await expect(store.put('c', bytes, { ifAbsent: true })).rejects.toMatchObject({ code: 'STORE_CONDITION_FAILED' });
  });

  it('reports a refused write as rejected only if no earlier attempt may have taken effect', async () => {
    const store = await open();
    const [denied, unmet] = [failure(403, 'AccessDenied'), failure(412, 'PreconditionFailed')];
    const put = (key: string) => expect(store.put(key, bytes, { ifAbsent: true })).rejects;
    first(denied);
    await put('a').toMatchObject({ code: 'STORE_DENIED', outcome: 'rejected' });
    first('lost', denied);
    await put('b').toMatchObject({ code: 'STORE_DENIED', outcome: 'unknown', retriable: false });
    first('lost', unmet, denied);
    await put('c').toMatchObject({ code: 'STORE_DENIED', outcome: 'unknown' });
  });

  it('fails after some attempts, with the reason', async () => {
    const store = await open({ options: { maxAttempts: 3 } });
    server.fault = () => failure(503, 'SlowDown');
    await expect(store.put('a', bytes)).rejects.toMatchObject({
      code: 'STORE_BUSY',
      retriable: true,
      outcome: 'unknown',
      message: 'cannot write "a" in s3://bucket: 503 SlowDown: It says <SlowDown>',
    });
    expect(server.requests).toHaveLength(3);
    await server.close();
    await expect(store.get('a')).rejects.toMatchObject({ code: 'STORE_UNREACHABLE', retriable: true });
  });
});

describe('a request that is refused', () => {
  it('has the size of the object if its range is beyond the end, also without Content-Range', async () => {
    const store = await open();
    await store.put('a', bytes);
    first(failure(416, 'InvalidRange'));
    expect(await store.get('a', { from: 10, to: 20 })).toEqual({ bytes: new Uint8Array(0), sizeBytes: bytes.length });
  });

  it('says which bucket, right or credentials are missing', async () => {
    const elsewhere = await open({ options: { bucket: 'other' } });
    await expect(elsewhere.put('a', bytes)).rejects.toMatchObject({ code: 'STORE_MISSING' });
    await expect(elsewhere.get('a')).rejects.toMatchObject({ code: 'STORE_MISSING' });
    await expect(elsewhere.remove(['a'])).rejects.toMatchObject({ code: 'STORE_MISSING' });
    server.fault = () => failure(403, 'AccessDenied');
    await expect((await open()).get('a')).rejects.toMatchObject({ code: 'STORE_DENIED', retriable: false });
    await expect((await open({ environment: {} })).get('a')).rejects.toThrow('no credentials were found');
  });

  it('is repeated with the clock of the store', async () => {
    const skewed = { ...nodeClock, wallTimeMs: () => nodeClock.wallTimeMs() - 3_600_000 };
    const store = await open({ clock: skewed });
    server.fault = ({ headers }) => {
      const [, year, month, day, hour, minute] = /(....)(..)(..)T(..)(..)/.exec(String(headers['x-amz-date'])) ?? [];
      const time = Date.parse(`${year}-${month}-${day}T${hour}:${minute}:00Z`);
      return Math.abs(time - Date.now()) > 900_000 ? failure(403, 'RequestTimeTooSkewed') : undefined;
    };
    await store.put('a', bytes);
    await store.put('b', bytes);
    expect(server.requests).toHaveLength(3);
  });

  it('is repeated in the region of the bucket', async () => {
    const store = await open({ options: { region: 'eu-west-1' } });
    first(failure(400, 'AuthorizationHeaderMalformed', { 'x-amz-bucket-region': 'ap-south-1' }));
    await store.put('a', bytes);
    expect(server.requests.map(({ headers }) => headers.authorization?.split('/')[2])).toEqual([
      'eu-west-1',
      'ap-south-1',
    ]);
  });
});

describe('a response that does not come from a working store', () => {
  const page = { body: '<html>maintenance</html>', headers: { 'content-type': 'text/html' } };
  const listing = (content: string): string => `<ListBucketResult xmlns="s3">${content}</ListBucketResult>`;
  const whole = '<IsTruncated>false</IsTruncated>';

  it.each([
    '',
    '<html>maintenance</html>',
    `<ListBucketResult>${whole}<Contents><Key>p/a</Key><Size>1</Size></Contents>`,
    listing('<Contents><Key>p/a</Key><Size>1</Size></Contents>'.repeat(1000)),
    listing('<IsTruncated>true</IsTruncated>'),
    listing('<IsTruncated>true</IsTruncated><NextContinuationToken>same</NextContinuationToken>'),
    listing(`${whole}<Contents><Key>other/a</Key><Size>1</Size></Contents>`),
    listing(`${whole}<Contents><Key>p/a</Key></Contents>`),
    listing(`${whole}<EncodingType>url</EncodingType><Contents><Key>p/%</Key><Size>1</Size></Contents>`),
  ])('is not a listing: case %#', async (body) => {
    const store = await open({ options: { prefix: 'p', maxAttempts: 1 } });
    server.fault = () => ({ status: 200, body });
    await expect(store.list().next()).rejects.toMatchObject({ code: 'STORE_FAILED', retriable: true });
  });

  it.each([200, 404])(
    'is neither an object, nor its absence, nor a deletion: a page with status %i',
    async (status) => {
      const store = await open({ options: { maxAttempts: 1 } });
      server.fault = () => ({ status, ...page });
      await expect(store.get('a')).rejects.toMatchObject({ code: 'STORE_FAILED' });
      await expect(store.stat('a')).rejects.toMatchObject({ code: 'STORE_FAILED' });
      await expect(store.remove(['a'])).rejects.toMatchObject({ code: 'STORE_FAILED' });
    },
  );

  it('is not the absence of an object: the plain-text 404 of a reverse proxy', async () => {
    const store = await open({ options: { maxAttempts: 1 } });
    server.fault = () => ({ status: 404, headers: { 'content-type': 'text/plain' }, body: '404 page not found\n' });
    await expect(store.get('a')).rejects.toMatchObject({ code: 'STORE_FAILED', retriable: true });
    await expect(store.remove(['a'])).rejects.toMatchObject({ code: 'STORE_FAILED', retriable: true });
  });

  it.each(['', '404 page not found\n'])('is not the presence of an object: a 404 with the body %j', async (body) => {
    const store = await open({ options: { maxAttempts: 1 } });
    server.fault = () => ({ status: 404, body });
    await expect(store.put('a', bytes, { ifAbsent: true })).rejects.toMatchObject({ code: 'STORE_FAILED' });
  });

  it('does not acknowledge a write', async () => {
    const store = await open({ options: { maxAttempts: 1 } });
    const upload = await store.startUpload('b');
    for (const response of [page, { body: 'ok' }, { body: '  ' }, failure(200, 'InternalError')]) {
      server.fault = () => ({ ...response, status: 200 });
      await expect(store.put('a', bytes)).rejects.toMatchObject({ outcome: 'unknown' });
      await expect(upload.complete()).rejects.toMatchObject({ outcome: 'unknown' });
      await expect(store.startUpload('c')).rejects.toThrow('unexpected response');
    }
  });
});

it('fills a page of a listing from empty and short responses', async () => {
  const store = await open();
  for (const key of ['a', 'b', 'c']) await store.put(key, bytes);
  const truncated = (token: string, content = '') => ({
    status: 200,
    body: `<ListBucketResult><IsTruncated>true</IsTruncated>${content}<NextContinuationToken>${token}</NextContinuationToken></ListBucketResult>`,
  });
  first(truncated('0'), truncated('a', '<Contents><Key>a</Key><Size>7</Size></Contents>'));
  const pages: string[][] = [];
  for await (const { objects } of store.list({ pageSize: 2 })) pages.push(objects.map(({ key }) => key));
  expect(pages).toEqual([['a', 'b'], ['c']]);
});

it('writes to a bucket with Object Lock, which requires a checksum', async () => {
  const store = await open();
  server.fault = ({ method, headers }) =>
    method === 'PUT' && headers['content-md5'] === undefined ? failure(400, 'InvalidRequest') : undefined;
  await store.put('a', bytes);
  const upload = await store.startUpload('b');
  await upload.addPart(bytes);
  expect(await upload.complete()).toMatchObject({ sizeBytes: bytes.length });
});

it('does not take a lost multipart upload for a failed condition', async () => {
  const store = await open();
  const upload = await store.startUpload('b');
  await upload.addPart(bytes);
  const gone = failure(404, 'NoSuchUpload');
  const failed = { code: 'STORE_FAILED', retriable: false, message: expect.stringContaining('404 NoSuchUpload') };
  for (const condition of [undefined, { ifAbsent: true } as const, { ifEtag: '"other"' }]) {
    server.fault = ({ method }) => (method === 'POST' ? gone : undefined);
    await expect(upload.complete(condition)).rejects.toMatchObject(failed);
  }
  server.fault = () => failure(404, 'NoSuchKey');
  await expect(upload.complete({ ifEtag: '"other"' })).rejects.toMatchObject({ code: 'STORE_CONDITION_FAILED' });
  await expect(upload.complete({ ifAbsent: true })).rejects.toMatchObject({ code: 'STORE_FAILED' });
});

it('recognizes its object when the response to the completion of a multipart upload is lost', async () => {
  const store = await open();
  const upload = await store.startUpload('b');
  await upload.addPart(bytes);
  const faults = ['lost', failure(404, 'NoSuchUpload')] as const;
  let posts = 0;
  server.fault = ({ method }) => (method === 'POST' ? faults[posts++] : undefined);
  expect(await upload.complete()).toEqual(await store.stat('b'));
  expect(posts).toBe(2);
});

it('retries an upload that stalled or was damaged', async () => {
  const store = await open();
  first(failure(400, 'RequestTimeout'), failure(400, 'BadDigest'));
  await store.put('a', bytes);
  expect(server.requests).toHaveLength(3);
});

it('retries a request that is throttled with status 400', async () => {
  const store = await open();
  first(failure(400, 'ThrottlingException'), failure(400, 'KMS.ThrottlingException'));
  await store.put('a', bytes);
  expect(server.requests).toHaveLength(3);
});

it('refuses a store that ignores conditions', async () => {
  server.ignoresConditions = true;
  await expect(requireConditions(await open(), 'conditions')).rejects.toThrow(
    /^s3:\/\/bucket ignores the conditions of writes: it replaced an object although/,
  );
});

describe('credentials', () => {
  const ini =
    '\ufeff[default]\r\naws_access_key_id = one\r\naws_secret_access_key=s=1\r\n\r\n[ main ]\r\n# old\r\nAWS_ACCESS_KEY_ID=two\r\naws_secret_access_key = s2\r\n';

  it('are read from the file and profile that the AWS tools use', async () => {
    const files = { '/files/credentials': ini };
    const environment = { AWS_SHARED_CREDENTIALS_FILE: '/files/credentials' };
    await (await open({ files, environment })).stat('a');
    await (await open({ files, environment: { ...environment, AWS_PROFILE: 'main' } })).stat('a');
    expect(keyIds()).toEqual(['one', 'two']);
    const wrong = await open({ files, environment: { ...environment, AWS_PROFILE: 'none' } });
    await expect(wrong.stat('a')).rejects.toThrow(
      '/files/credentials has no aws_access_key_id and aws_secret_access_key in [none]',
    );
  });

  it('come from the machine only if its metadata service is named', async () => {
    server.fault = ({ method, url = '', headers }) => {
      if (!url.startsWith('/latest/')) return undefined;
      if (method === 'PUT') return { status: 200, body: 'session' };
      if (headers['x-aws-ec2-metadata-token'] !== 'session') return { status: 401 };
      if (url.endsWith('/')) return { status: 200, body: 'backup-role\n' };
      const body = { AccessKeyId: 'machine', SecretAccessKey: 's', Token: 't', Expiration: '2100-01-01T00:00:00Z' };
      return { status: 200, body: JSON.stringify(body) };
    };
    await (await open({ options: { instanceEndpoint: server.endpoint } })).stat('a');
    expect(server.requests.map(({ url }) => url)).toEqual([
      '/latest/api/token',
      '/latest/meta-data/iam/security-credentials/',
      '/latest/meta-data/iam/security-credentials/backup-role',
      '/bucket/a',
    ]);
    expect(keyIds().at(-1)).toBe('machine');
    await (await open({ environment: {} })).stat('a');
    expect(server.requests).toHaveLength(5);
  });
});

describe('locations', () => {
  const ports = {
    clock: nodeClock,
    random: nodeRandom,
    disk: createMemoryDisk({ directories: ['/b'] }),
    environment: keys,
  };

  it('name a directory or a bucket with its options', async () => {
    expect(openObjectStore('file:/b/', ports).location).toBe('file:/b');
    expect(openObjectStore('file:///b', ports).location).toBe('file:/b');
    const store = openObjectStore(`s3://bucket/main/?endpoint=${server.endpoint}&region=eu-1`, ports);
    stores.push(store);
    expect(store.location).toBe('s3://bucket/main');
    expect(store.endpoint).toMatch(/^http:\/\/[^/]+$/);
    await store.put('a', bytes);
    expect(server.requests[0]?.url).toBe('/bucket/main/a');
  });

  it.each([
    ['/mnt/backup', 'use s3://BUCKET/PREFIX or file:/DIRECTORY'],
    ['s3://b?endpont=x', 'there is no option "endpont", only endpoint, region, addressing, instance'],
    ['s3://bucket?endpoint=minio:9000', '"minio:9000" is not an endpoint URL'],
    ['s3://-', '"-" is not a valid bucket name'],
  ])('%s is refused', (location, message) => {
    expect(() => openObjectStore(location, ports)).toThrow(message);
  });

  it.each([
    's3://bucket?endpoint=http://user:hunter2@127.0.0.1',
    's3://bucket?endpoint=http%3A%2F%2Fuser%3Ahunter2%40127.0.0.1',
    's3://bucket?endpoint=http://user:a&hunter2@127.0.0.1',
    's3://bucket?instance=http://user:1/hunter2@127.0.0.1',
    's3://user:hunter2@bucket/main',
    's3://user:hunter2/x@bucket/main',
    's3://bucket?secret_key=hunter2',
    'https://user:hunter2@127.0.0.1/bucket',
  ])('%s is refused without showing the secret', (location) => {
    const error = { code: 'STORE_INVALID', message: expect.not.stringContaining('hunter2') };
    expect(() => openObjectStore(location, ports)).toThrow(expect.objectContaining(error));
  });
});
