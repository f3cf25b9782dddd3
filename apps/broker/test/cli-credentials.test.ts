import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startFakeS3 } from '@streambus/object-store/testing';
import { expect, it, onTestFinished } from 'vitest';
import { makeDirectory, startCli } from './cli-process.ts';

it('has the credential providers of the AWS SDK in its bundle', async () => {
  using home = makeDirectory();
  const server = await startFakeS3();
  onTestFinished(() => server.close());
  const secrets = { SecretAccessKey: 's', Expiration: '2100-01-01T00:00:00Z' };
  const fields = Object.entries({ AccessKeyId: 'role', SessionToken: 't', ...secrets })
    .map(([name, value]) => `<${name}>${value}</${name}>`)
    .join('');
  const assumed = `<AssumeRoleResponse><AssumeRoleResult><Credentials>${fields}</Credentials></AssumeRoleResult></AssumeRoleResponse>`;
  server.fault = ({ method, url }) => {
    if (url === '/container')
      return { status: 200, body: JSON.stringify({ AccessKeyId: 'task', Token: 't', ...secrets }) };
    return method === 'POST' ? { status: 200, body: assumed } : undefined;
  };
  const config = join(home.path, 'config');
  writeFileSync(
    config,
    '[default]\nrole_arn = arn:aws:iam::123456789012:role/backup\ncredential_source = EcsContainer\n',
  );
  const inherited = Object.keys(process.env).filter((name) => name.startsWith('AWS_'));
  // Every address that the SDK knows leads to the fake.
  const environment = {
    ...Object.fromEntries(inherited.map((name) => [name, ''])),
    HOME: home.path,
    HTTPS_PROXY: server.endpoint,
    NO_PROXY: '127.0.0.1',
    no_proxy: '127.0.0.1',
    AWS_CONFIG_FILE: config,
    AWS_ENDPOINT_URL: server.endpoint,
    AWS_EC2_METADATA_SERVICE_ENDPOINT: server.endpoint,
    AWS_CONTAINER_CREDENTIALS_FULL_URI: `${server.endpoint}/container`,
  };
  await using cli = startCli(['backup', 'status', '--from', 's3://bucket'], { environment });
  const { stderr } = await cli.ended;
  const keyIds = server.requests.map(({ headers }) => /Credential=([^/]+)/.exec(headers.authorization ?? '')?.[1]);
  expect(keyIds.slice(0, 3), stderr).toEqual([undefined, 'task', 'role']);
});
