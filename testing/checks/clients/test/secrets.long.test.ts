import { createHash, createHmac, createPrivateKey, pbkdf2Sync, randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { chmod, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { apis } from '@streambus/kafka';
import {
  connectKafka,
  type KafkaClient,
  makeTemporaryDirectory,
  ownBinary,
  runProgram,
  type SpawnedBroker,
  spawnBroker,
} from '@streambus-testing/harness';
import { expect, it } from 'vitest';

/** Everything that must not be shown, by a name for the message of a failure. */
class Secrets {
  readonly #forms = new Map<string, readonly string[]>();

  /** A random text, which nothing else contains. */
  text(name: string): string {
    const text = `${name}-${randomBytes(9).toString('hex')}`;
    this.bytes(name, Buffer.from(text));
    return text;
  }

  /** Bytes, in every form in which a program may write them. */
  bytes(name: string, bytes: Buffer): Buffer {
    const base64 = bytes.toString('base64').replace(/=+$/, '');
    const texts = [bytes.toString('latin1'), base64, bytes.toString('base64url'), bytes.toString('hex')];
    this.#forms.set(name, [...texts, bytes.toString('hex').toUpperCase(), bytes.join(','), bytes.join(', ')]);
    return bytes;
  }

  /** The names of those that a text contains. */
  in(text: string): readonly string[] {
    return [...this.#forms].filter(([, forms]) => forms.some((form) => text.includes(form))).map(([name]) => name);
  }
}

async function logIn(
  port: number,
  message: string,
): Promise<{ readonly wire: KafkaClient; readonly shownResponse: string }> {
  const wire = await connectKafka(port);
  await wire.call(apis.saslHandshake, 1, { mechanism: 'PLAIN' });
  const response = await wire.call(apis.saslAuthenticate, 2, { authBytes: Buffer.from(message) });
  return { wire, shownResponse: JSON.stringify(response) };
}

/** Uses what has to do with secrets once; returns the responses of the broker. */
async function useEverything(port: number, adminPassword: string, secrets: Secrets): Promise<readonly unknown[]> {
  const responses: unknown[] = [];
  for (const message of [
    `\0admin\0${secrets.text('mistyped')}`,
    `\0nobody\0${secrets.text('unknown-user')}`,
    secrets.text('malformed'),
    `${secrets.text('without-user')}\0`,
  ]) {
    const { wire, shownResponse } = await logIn(port, message);
    responses.push(shownResponse);
    wire[Symbol.dispose]();
  }
  const { wire, shownResponse } = await logIn(port, `\0admin\0${adminPassword}`);
  using _ = wire;
  const salt = secrets.bytes('salt', randomBytes(24));
  const saltedPassword = secrets.bytes(
    'salted-password',
    pbkdf2Sync(secrets.text('password'), salt, 4096, 32, 'sha256'),
  );
  const clientKey = createHmac('sha256', saltedPassword).update('Client Key').digest();
  secrets.bytes('stored-key', createHash('sha256').update(clientKey).digest());
  secrets.bytes('server-key', createHmac('sha256', saltedPassword).update('Server Key').digest());
  const credential = { name: 'alice', mechanism: 1, iterations: 4096, salt, saltedPassword };
  const token = await wire.call(apis.createDelegationToken, 3, {
    ownerPrincipalType: '',
    ownerPrincipalName: '',
    renewers: [],
    maxLifetimeMs: 60_000,
  });
  expect(token.errorCode).toBe(0);
  secrets.bytes('token', Buffer.from(token.hmac));
  const configs = [{ resourceType: 4, resourceName: '1', configurationKeys: null }];
  return [
    ...responses,
    shownResponse,
    await wire.call(apis.alterUserScramCredentials, 0, { deletions: [], upsertions: [credential] }),
    // Refused: the iterations are too few.
    await wire.call(apis.alterUserScramCredentials, 0, {
      deletions: [],
      upsertions: [{ ...credential, iterations: 1 }],
    }),
    await wire.call(apis.describeUserScramCredentials, 0, { users: null }),
    await wire.call(apis.describeConfigs, 4, { resources: configs, includeSynonyms: true, includeDocumentation: true }),
  ];
}

it('secrets appear in no log, response, metric, process list and configuration', async () => {
  const secrets = new Secrets();
  await using directory = await makeTemporaryDirectory();
  const at = (name: string): string => join(directory.path, name);
  const cli = async (...args: readonly string[]): Promise<string> => {
    const { stdout, stderr } = await runProgram(process.execPath, [ownBinary, ...args], {});
    return stdout.toString() + stderr;
  };
  await cli('certs', 'create', '--dir', at('certs'), '--broker', '1=127.0.0.1');
  const pem = readFileSync(at('certs/broker-1/broker.pem'), 'utf8');
  const privateKey = createPrivateKey(pem);
  secrets.bytes('private-key', Buffer.from(privateKey.export({ format: 'jwk' }).d ?? '', 'base64url'));
  const keyPassword = secrets.text('key-password');
  const encrypted = privateKey.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: keyPassword });
  const certificate = pem.slice(pem.indexOf('-----BEGIN CERTIFICATE-----'));
  const adminPassword = secrets.text('admin-password');
  await writeFile(at('admin.txt'), `${adminPassword}\n`);
  await writeFile(at('token.key'), secrets.text('token-key'));
  await writeFile(at('broker.pem'), `${encrypted}${certificate}`);
  const configuration = {
    listeners: 'SASL_PLAINTEXT://127.0.0.1:0,SASL_SSL://127.0.0.1:0',
    'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512',
    'ssl.keystore.location': at('broker.pem'),
    'ssl.key.password': keyPassword,
    'delegation.token.secret.key.file': at('token.key'),
    'admin.user': 'admin',
    'admin.password.file': at('admin.txt'),
    'admin.listen': '127.0.0.1:0',
    'log.level': 'debug',
  };
  await writeFile(at('broker.json'), JSON.stringify(configuration));
  for (const name of ['admin.txt', 'token.key', 'broker.pem', 'broker.json']) await chmod(at(name), 0o600);

  let log = '';
  const broker: SpawnedBroker = spawnBroker({
    args: ['start', '--data-dir', at('data'), '--config', at('broker.json')],
    onStderr: (text) => {
      log += text;
    },
  });
  try {
    const { bootstrap, admin } = await broker.ready;
    const responses = await useEverything(Number(bootstrap.split(':')[1]), adminPassword, secrets);
    const authorization = `Basic ${Buffer.from(`admin:${adminPassword}`).toString('base64')}`;
    const pages = await Promise.all(
      ['/', '/metrics', '/health/ready', '/health/cluster'].map(async (path) =>
        (await fetch(`http://${admin}${path}`, { headers: { authorization } })).text(),
      ),
    );
    const login = ['--bootstrap', bootstrap, '--user', 'admin', '--password-file', at('admin.txt')];
    const shown = {
      responses: JSON.stringify(responses),
      pages: pages.join('\n'),
      configuration: await cli('config', '--config', at('broker.json'), '--json', ...login),
      processes: readFileSync(`/proc/${broker.pid}/cmdline`, 'utf8'),
      users: await cli('users', 'list', '--json', ...login),
      refusal: await cli(
        'topics',
        'list',
        '--bootstrap',
        bootstrap,
        '--user',
        'alice',
        '--password-file',
        at('admin.txt'),
      ),
    };
    broker.signal('SIGTERM');
    expect(await broker.ended, log).toBe(0);
    // The search would find nothing in empty texts.
    expect(log).toContain('"user":"nobody"');
    expect(shown.configuration).toContain('ssl.key.password');
    expect(shown.pages).toContain('streambus_');
    expect(shown.users).toContain('alice');
    expect(shown.refusal).toContain('refused authentication as alice');
    const found = Object.entries({ ...shown, log }).map(([where, text]) => [where, secrets.in(text)]);
    expect(Object.fromEntries(found)).toEqual(Object.fromEntries(found.map(([where]) => [where, []])));
  } finally {
    broker.signal('SIGKILL');
    await broker.ended;
  }
});
