import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createNodeDisk, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { type ObjectStore, openS3Store } from '../src/index.ts';
import { type FakeS3, type FakeS3Response, s3Failure, startFakeS3 } from '../src/testing/index.ts';

const role = 'arn:aws:iam::123456789012:role/backup';
let bucket: FakeS3;
/** Stands for STS, the container agent and the instance metadata service. */
let services: FakeS3;
let home: string;
let base: Record<string, string>;

beforeEach(async () => {
  [bucket, services] = [await startFakeS3(), await startFakeS3()];
  home = mkdtempSync(join(tmpdir(), 'aws-home-'));
  base = {
    HOME: home,
    AWS_CONFIG_FILE: join(home, 'config'),
    AWS_ENDPOINT_URL_STS: services.endpoint,
    AWS_ENDPOINT_URL: services.endpoint,
    AWS_EC2_METADATA_SERVICE_ENDPOINT: services.endpoint,
    HTTPS_PROXY: services.endpoint,
  };
  // The SDK also reads the environment of the process. Nothing in it may lead away from this machine.
  for (const name of Object.keys(process.env)) if (name.startsWith('AWS_')) vi.stubEnv(name, undefined);
  for (const [name, value] of Object.entries(base)) vi.stubEnv(name, value);
});

afterEach(async () => {
  vi.unstubAllEnvs();
  await Promise.all([bucket.close(), services.close()]);
  rmSync(home, { recursive: true });
});

function open(environment: Readonly<Record<string, string>> = {}): ObjectStore {
  const store = openS3Store(
    { bucket: 'bucket', endpoint: bucket.endpoint },
    { clock: nodeClock, random: nodeRandom, disk: createNodeDisk(), environment: { ...base, ...environment } },
  );
  onTestFinished(() => store.close());
  return store;
}

function write(name: string, text: string): string {
  writeFileSync(join(home, name), text);
  return join(home, name);
}

function keyIdsAt({ requests }: FakeS3): readonly string[] {
  return requests.map(({ headers }) => /Credential=([^/]+)/.exec(headers.authorization ?? '')?.[1] ?? 'none');
}

function stsResponse(action: string, keyId: string): FakeS3Response {
  const keys = `<AccessKeyId>${keyId}</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>`;
  const credentials = `<Credentials>${keys}<Expiration>2100-01-01T00:00:00Z</Expiration></Credentials>`;
  return {
    status: 200,
    body: `<${action}Response><${action}Result>${credentials}</${action}Result></${action}Response>`,
  };
}

it('exchanges the token of a service account, and again when the store refuses the credentials', async () => {
  services.fault = () => stsResponse('AssumeRoleWithWebIdentity', `role${services.requests.length}`);
  bucket.fault = () => (services.requests.length === 1 ? s3Failure(400, 'ExpiredToken') : undefined);
  const store = open({ AWS_WEB_IDENTITY_TOKEN_FILE: write('token', 'jwt\n'), AWS_ROLE_ARN: role });
  await store.stat('a');
  await store.stat('b');
  expect(keyIdsAt(bucket)).toEqual(['role1', 'role2', 'role2']);
  expect(bucket.requests[0]?.headers['x-amz-security-token']).toBe('t');
});

it('names the role and the reason when STS refuses', async () => {
  const body = '<ErrorResponse><Error><Code>AccessDenied</Code><Message>not trusted</Message></Error></ErrorResponse>';
  services.fault = () => ({ status: 403, body });
  const store = open({ AWS_WEB_IDENTITY_TOKEN_FILE: write('token', 'jwt'), AWS_ROLE_ARN: role });
  const message = `cannot get credentials of the role ${role}: not trusted`;
  await expect(store.stat('a')).rejects.toMatchObject({ code: 'STORE_DENIED', message });
});

it('gets the credentials of a container with its token', async () => {
  const body = JSON.stringify({
    AccessKeyId: 'pod',
    SecretAccessKey: 's',
    Token: 't',
    Expiration: '2100-01-01T00:00:00Z',
  });
  services.fault = ({ headers }) => (headers.authorization === 'pod-token' ? { status: 200, body } : { status: 401 });
  write('config', '[default]\nregion = eu-west-1\n');
  await open({
    AWS_CONTAINER_CREDENTIALS_FULL_URI: `${services.endpoint}/v1/credentials`,
    AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE: write('token', 'pod-token'),
  }).stat('a');
  expect(keyIdsAt(bucket)).toEqual(['pod']);
});

it('assumes the role of a profile with the keys of its source profile', async () => {
  services.fault = () => stsResponse('AssumeRole', 'assumed');
  const source = '[profile base]\naws_access_key_id = base\naws_secret_access_key = s\n';
  write('config', `[profile backup]\nrole_arn = ${role}\nsource_profile = base\n${source}`);
  await open({ AWS_PROFILE: 'backup' }).stat('a');
  expect([keyIdsAt(services), keyIdsAt(bucket)]).toEqual([['base'], ['assumed']]);
});

it('exchanges the web identity of a profile', async () => {
  services.fault = () => stsResponse('AssumeRoleWithWebIdentity', 'web');
  write('config', `[default]\nrole_arn = ${role}\nweb_identity_token_file = ${write('token', 'jwt')}\n`);
  await open().stat('a');
  expect(keyIdsAt(bucket)).toEqual(['web']);
});

it('runs the credential_process of a profile', async () => {
  const output = JSON.stringify({ Version: 1, AccessKeyId: 'process', SecretAccessKey: 's' });
  const script = write('print.cjs', `console.log(${JSON.stringify(output)})`);
  write('config', `[default]\ncredential_process = "${process.execPath}" "${script}"\n`);
  await open().stat('a');
  expect(keyIdsAt(bucket)).toEqual(['process']);
});

it('gets the role credentials of an SSO session', async () => {
  const startUrl = 'https://sso.example/start';
  mkdirSync(join(home, '.aws/sso/cache'), { recursive: true });
  const token = JSON.stringify({ accessToken: 'session', expiresAt: '2100-01-01T00:00:00Z' });
  write(`.aws/sso/cache/${createHash('sha1').update(startUrl).digest('hex')}.json`, token);
  write(
    'config',
    `[default]\nsso_start_url = ${startUrl}\nsso_region = eu-west-1\nsso_account_id = 1\nsso_role_name = backup\n`,
  );
  const roleCredentials = {
    accessKeyId: 'sso',
    secretAccessKey: 's',
    sessionToken: 't',
    expiration: 4_102_444_800_000,
  };
  services.fault = () => ({ status: 200, body: JSON.stringify({ roleCredentials }) });
  await open().stat('a');
  expect(services.requests[0]?.url).toContain('role_name=backup');
  expect(keyIdsAt(bucket)).toEqual(['sso']);
});

it('does not ask the instance metadata service, neither as a last resort nor for a profile', async () => {
  write('config', '[default]\nregion = eu-west-1\n');
  await open().stat('a');
  expect(keyIdsAt(bucket)).toEqual(['none']);
  const source = `[profile machine]\nrole_arn = ${role}\ncredential_source = Ec2InstanceMetadata\n`;
  write('config', `[default]\nrole_arn = ${role}\nsource_profile = machine\n${source}`);
  await expect(open().stat('a')).rejects.toThrow('only the option "instance" allows');
  expect(services.requests).toEqual([]);
});

it('stops waiting for credentials when the store is closed', async () => {
  services.fault = () => 'hang';
  const store = open({ AWS_CONTAINER_CREDENTIALS_FULL_URI: services.endpoint });
  const refused = expect(store.stat('a')).rejects.toThrow('the store was closed');
  await expect.poll(() => services.requests).toHaveLength(1);
  await store.close();
  await refused;
});

it('does not take the keys of the next profile if a comment follows its name', async () => {
  const keys = (id: string): string => `aws_access_key_id = ${id}\naws_secret_access_key = s\n`;
  const file = write('credentials', `[default]\n${keys('own')}[admin] # production\n${keys('other')}`);
  await open({ AWS_SHARED_CREDENTIALS_FILE: file }).stat('a');
  expect(keyIdsAt(bucket)).toEqual(['own']);
});
