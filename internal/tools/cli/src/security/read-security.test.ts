import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { createCa } from '@streambus/certificates';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { readSecurity, type SecurityOptions } from './read-security.ts';

const validity = { notBefore: new Date(0), notAfter: new Date('2100-01-01T00:00:00Z') };
const pem = createCa({ name: 'cluster', validity }).certificate;

/** Reads the options beside these files; `stdin` is no terminal. */
async function read(
  files: Readonly<Record<string, string>>,
  options: SecurityOptions,
  environment: Readonly<Record<string, string>> = {},
) {
  const disk = createMemoryDisk();
  for (const [path, content] of Object.entries(files)) {
    const file = await disk.open(path, 'create');
    await file.write([Buffer.from(content)], 0);
    await file.close();
  }
  return readSecurity(options, { disk, environment, stdin: new PassThrough(), stderr: new PassThrough() });
}

const messageOf = (reading: Promise<unknown>): Promise<string> =>
  reading.then(
    () => 'no error',
    (error: Error) => error.message,
  );

const scram =
  'security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-256\nssl.truststore.type=PEM\nssl.truststore.location=ca.pem\n' +
  'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \\\n username="alice" password="geheim";\n';

it("reads a file of Kafka's clients, and options override it", async () => {
  const files = {
    'client.properties': `bootstrap.servers=b:1\nacks=all\n${scram}`,
    'ca.pem': pem,
    'pw.txt': 'other\r\n',
  };
  expect(await read(files, { commandConfig: 'client.properties' })).toEqual({
    bootstrap: 'b:1',
    mechanism: 'SCRAM-SHA-256',
    credentials: { user: 'alice', password: 'geheim' },
    tls: { ca: pem },
  });
  const environment = { STREAMBUS_COMMAND_CONFIG: 'client.properties', STREAMBUS_PASSWORD_FILE: 'pw.txt' };
  expect(await read(files, { user: 'bob', tlsCa: 'system' }, environment)).toMatchObject({
    credentials: { user: 'bob', password: 'other' },
    tls: {},
  });
});

it('gets a token from a file, or for the id and the secret of a client', async () => {
  const requests: string[] = [];
  const provider = createServer(async (request, response) => {
    requests.push(`${request.headers.authorization} ${await text(request)}`);
    response.end('{"access_token":"from-provider"}');
  });
  await new Promise<void>((resolve) => provider.listen(0, '127.0.0.1', resolve));
  const { port } = provider.address() as AddressInfo;
  const jaas = 'OAuthBearerLoginModule required clientId="etl" clientSecret="geheim" scope="kafka";';
  const readWith = (endpoint: string) => {
    const login = `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=OAUTHBEARER\nsasl.jaas.config=${jaas}`;
    const files = { c: `${login}\nsasl.oauthbearer.token.endpoint.url=${endpoint}`, '/token': 'from-file\n' };
    return read(files, { commandConfig: 'c' });
  };
  try {
    expect(await readWith('file:///token')).toMatchObject({ credentials: { token: 'from-file' } });
    expect(await readWith(`http://127.0.0.1:${port}/token`)).toMatchObject({ credentials: { token: 'from-provider' } });
    const login = Buffer.from('etl:geheim').toString('base64');
    expect(requests).toEqual([`Basic ${login} grant_type=client_credentials&scope=kafka`]);
    expect(await messageOf(readWith('http://provider.example/token'))).toContain('allowed: file: and https:');
  } finally {
    provider.close();
  }
});

it('needs no file for authentication', async () => {
  const environment = { STREAMBUS_USER: 'alice', STREAMBUS_PASSWORD: 'a b ' };
  expect(await read({}, {}, environment)).toMatchObject({ credentials: { user: 'alice', password: 'a b ' } });
  expect(await read({}, {})).toEqual({ bootstrap: undefined, tls: undefined });
});

it.each([
  ['an unknown protocol', 'security.protocol=TLS', 'allowed: PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL'],
  ['a mistyped property', 'sasl.mechansim=PLAIN', 'no property sasl.mechansim; did you mean sasl.mechanism?'],
  ['a mechanism that is not supported', 'security.protocol=SASL_SSL\nsasl.mechanism=GSSAPI', 'allowed: PLAIN, SCRAM'],
  ['the module of another mechanism', scram.replace('SCRAM-SHA-256', 'PLAIN'), 'allowed: PlainLoginModule required'],
  ['a JAAS text that cannot be read', scram.replace('";', '"'), 'sasl.jaas.config is missing or cannot be read'],
  ['a missing file', scram, 'ssl.truststore.location=ca.pem cannot be read: it does not exist'],
])('refuses %s, and shows no secret', async (_case, content, found) => {
  const message = await messageOf(read({ 'client.properties': content }, { commandConfig: 'client.properties' }));
  expect(message).toContain('--command-config client.properties: ');
  expect(message).toContain(found);
  expect(message).not.toContain('geheim');
});

it.each([
  [{ user: 'alice' }, 'the password of alice is missing; allowed: --password-file FILE'],
  [{ user: 'alice', passwordFile: 'empty' }, '--password-file empty is empty'],
  [{ user: 'alice', passwordFile: 'none' }, '--password-file none cannot be read: it does not exist'],
  [{ passwordFile: 'empty' }, '--password-file needs --user NAME'],
  [{ tlsCa: 'empty' }, '--tls-ca=empty contains no certificate'],
])('refuses %j', async (options, found) => {
  expect(await messageOf(read({ empty: '\n' }, options))).toContain(found);
});

it("reads kcat's properties, and addresses with a protocol", async () => {
  const kcat =
    'metadata.broker.list=SASL_SSL://a:1,SSL://b:2\nsecurity.protocol=sasl_ssl\nsasl.mechanisms=PLAIN\n' +
    'sasl.username=ann\nsasl.password=secret\nssl.ca.location=ca.pem\n';
  expect(await read({ kcat, 'ca.pem': pem }, { commandConfig: 'kcat' })).toEqual({
    bootstrap: 'a:1,b:2',
    mechanism: 'PLAIN',
    credentials: { user: 'ann', password: 'secret' },
    tls: { ca: pem },
  });
});

it.each([
  ['secuirty.protocol=SSL', 'did you mean security.protocol?'],
  ['bootstrap.server=a:1', 'did you mean bootstrap.servers?'],
  ['{"security.protocol": "SSL"}', 'this is not a properties file'],
])('refuses the properties %s', async (file, message) => {
  expect(await messageOf(read({ file }, { commandConfig: 'file', strict: true }))).toContain(message);
});

it.each([
  ['secuirty.protocol=SSL', false],
  ['{"security.protocol": "SSL"}', false],
  ['{\n  "protocol": "SSL"\n}', false],
  ['KAFKA_SECURITY_PROTOCOL=SSL', false],
  ['bootstrap.server=a:1', true],
  ['environment=dev', true],
  ['', true],
])('without --strict, refuses %j only if that could turn off TLS or authentication', async (file, isAccepted) => {
  expect((await messageOf(read({ file }, { commandConfig: 'file' }))) === 'no error').toBe(isAccepted);
});

it('reads a password of several lines, unless --strict is given', async () => {
  const [files, options] = [{ file: 'one\ntwo\n' }, { user: 'ann', passwordFile: 'file' }];
  expect(await read(files, options)).toMatchObject({ credentials: { password: 'one\ntwo' } });
  expect(await messageOf(read(files, { ...options, strict: true }))).toContain('has several lines');
});

it.each([
  ['secret\r\n \r\n', {}, 'secret', /^$/],
  ['secret \r\n', {}, 'secret ', /ends with a space/],
  ['secret', { STREAMBUS_BOOTSTRP: 'a:1' }, 'secret', /did you mean STREAMBUS_BOOTSTRAP\?/],
])('warns of a likely mistake in the password %j or the variables %j', async (text, environment, password, warning) => {
  const [stdin, stderr] = [new PassThrough().end(text), new PassThrough({ encoding: 'utf8' })];
  const context = { disk: createMemoryDisk(), environment, stdin, stderr };
  expect((await readSecurity({ user: 'a', passwordFile: '-' }, context)).credentials).toEqual({ user: 'a', password });
  expect(String(stderr.read() ?? '')).toMatch(warning);
});
