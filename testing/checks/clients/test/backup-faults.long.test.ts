import { writeFile } from 'node:fs/promises';
import { type Cluster, connect } from '@streambus/client';
import {
  type BrokerProcess,
  makeTemporaryDirectory,
  ownBinary,
  runProgram,
  runStreambus,
  startBrokerProcess,
  type TemporaryDirectory,
} from '@streambus-testing/harness';
import { type FakeS3, s3Failure as failure, startFakeS3 } from 'streambus/internal';
import { afterAll, beforeAll, expect, it } from 'vitest';

type Fault = FakeS3['fault'];

const skewMs = 20 * 60_000;

let bucket: FakeS3;
let directory: TemporaryDirectory;
let environment: Readonly<Record<string, string>>;
let broker: BrokerProcess;
let cluster: Cluster;
/** Numbers the credentials that the bucket accepts. */
let validKey = 0;
const sent: string[] = [];

/** A bucket whose credentials come from a token service and expire, with a fault for writes. */
function respondWith(fault: Fault): void {
  bucket.fault = (request) => {
    if (request.method === 'POST' && request.url === '/') {
      const expires = new Date(Date.now() + 3_600_000).toISOString();
      const fields = `<AccessKeyId>key${validKey}</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>`;
      const action = 'AssumeRoleWithWebIdentity';
      const result = `<${action}Result><Credentials>${fields}<Expiration>${expires}</Expiration></Credentials></${action}Result>`;
      return { status: 200, body: `<${action}Response>${result}</${action}Response>` };
    }
    if (!request.headers.authorization?.includes(`Credential=key${validKey}/`)) return failure(400, 'ExpiredToken');
    return request.method === 'PUT' ? fault(request) : undefined;
  };
}

const streambus = (...args: readonly string[]): Promise<string> => runStreambus(args, { environment });

async function send(value: string): Promise<void> {
  await cluster.send('orders', { value });
  sent.push(value);
}

async function backupDetail(): Promise<string> {
  const { checks } = (await (await fetch(`${broker.adminUrl}/health/ready`)).json()) as {
    readonly checks: readonly { readonly name: string; readonly detail: string }[];
  };
  return checks.find(({ name }) => name === 'backup')?.detail ?? '';
}

async function metric(name: string): Promise<number> {
  const text = await (await fetch(`${broker.adminUrl}/metrics`)).text();
  return Number(new RegExp(`^streambus_backup_${name} (\\S+)$`, 'm').exec(text)?.[1]);
}

async function start(): Promise<void> {
  const settings = ['backup.location=s3://bucket/main', 'backup.max.delay.ms=1000'];
  broker = await startBrokerProcess({ dataDir: `${directory.path}/data`, settings, environment });
  cluster = connect(broker.bootstrap);
}

beforeAll(async () => {
  bucket = await startFakeS3();
  directory = await makeTemporaryDirectory();
  await writeFile(`${directory.path}/token`, 'jwt');
  environment = {
    AWS_WEB_IDENTITY_TOKEN_FILE: `${directory.path}/token`,
    AWS_ROLE_ARN: 'arn:aws:iam::1:role/backup',
    AWS_ENDPOINT_URL_STS: bucket.endpoint,
    AWS_ENDPOINT_URL_S3: bucket.endpoint,
    AWS_ACCESS_KEY_ID: '',
    AWS_SECRET_ACCESS_KEY: '',
  };
  respondWith(() => undefined);
  // Looked at when a broker starts.
  bucket.ignoresConditions = true;
  await start();
  await cluster.admin.createTopic('orders');
});

afterAll(async () => {
  await cluster.close();
  await broker.kill();
  await bucket.close();
  await directory[Symbol.asyncDispose]();
});

/** Everything is saved, and nothing fails. */
async function expectSaved(): Promise<void> {
  await expect.poll(() => metric('failing')).toBe(0);
  await expect.poll(() => metric('lag_seconds')).toBe(0);
}

it.each([
  ['ignores conditions', () => undefined, /ignores the conditions of writes/],
  ['refuses the credentials', () => failure(403, 'AccessDenied'), /403 AccessDenied/],
  ['is full', () => failure(507, 'InsufficientStorage'), /507 InsufficientStorage/],
  ['is overloaded', () => failure(503, 'SlowDown'), /503 SlowDown/],
  ['reports conflicts', () => failure(409, 'ConditionalRequestConflict'), /409 ConditionalRequestConflict/],
  ['has other objects', () => failure(412, 'PreconditionFailed'), /its condition is not met/],
  ['cuts its responses', () => 'cut', /does not respond/],
  ['is away', () => 'away', /does not respond/],
] satisfies [string, Fault, RegExp][])('a bucket that %s hinders no client', async (name, fault, problem) => {
  bucket.ignoresConditions = name === 'ignores conditions';
  respondWith(fault);
  await send(`while it ${name}`);
  await expect.poll(backupDetail).toMatch(problem);
  expect(await backupDetail()).toMatch(/^cannot save the newest records since 2\d{3}-/);
  expect(await metric('failing')).toBe(1);
  expect(await metric('lag_seconds')).toBeGreaterThan(0);
  const asking = ['backup', 'status', '--bootstrap', broker.bootstrap, '--json'];
  const status = await runProgram(process.execPath, [ownBinary, ...asking]);
  expect(status.code).toBe(1);
  const [told] = JSON.parse(status.stdout.toString());
  expect(told).toMatchObject({ broker: 1, problem: expect.stringMatching(problem), since: expect.any(String) });
  await send(`after it ${name}`);

  bucket.ignoresConditions = false;
  respondWith(() => undefined);
  await expectSaved();
  expect(await backupDetail()).toBe('saves to s3://bucket/main');
});

it('credentials that expire, and a clock that is off, need no operator', async () => {
  respondWith(({ headers }) => {
    const [, ...parts] = /(....)(..)(..)T(..)(..)(..)/.exec(String(headers['x-amz-date'])) ?? [];
    const [year, month, day, hour, minute, second] = parts;
    const signedMs = Date.parse(`${year}-${month}-${day}T${hour}:${minute}:${second}Z`);
    const nowMs = Date.now() + skewMs;
    if (Math.abs(signedMs - nowMs) < 15 * 60_000) return undefined;
    return failure(403, 'RequestTimeTooSkewed', { date: new Date(nowMs).toUTCString() });
  });
  for (let round = 0; round < 3; round++) {
    validKey++;
    await send(`with key ${validKey}`);
    await expectSaved();
  }
  respondWith(() => undefined);
});

it('a broker stops while the bucket does not respond, and the next one saves what is left', async () => {
  respondWith(() => 'hang');
  const before = bucket.requests.length;
  await send('no response');
  await expect.poll(() => bucket.requests.length).toBeGreaterThan(before);
  await cluster.close();
  expect(await broker.stop()).toBe(0);
  respondWith(() => undefined);
  await start();
  await expectSaved();
});

it('nothing is missing after all this', async () => {
  await cluster.close();
  await broker.kill();
  const dataDir = `${directory.path}/restored`;
  await streambus('restore', '--from', 's3://bucket/main', '--data-dir', dataDir);
  await streambus('backup', 'verify', '--from', 's3://bucket/main');
  broker = await startBrokerProcess({ dataDir });
  cluster = connect(broker.bootstrap);
  const found: string[] = [];
  for await (const { value } of cluster.read('orders', { until: 'end' })) found.push(`${value}`);
  expect(found).toEqual(sent);
});
