import { rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as tls from 'node:tls';
import { createCa } from '@streambus/certificates';
import type { TlsOptions } from '@streambus/client';
import { apis, createProtocolClient } from '@streambus/kafka';
import { createNodeNetwork, createNodeTls, nodeClock } from '@streambus/runtime/node';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { fromSubject } from '@streambus/schemas/registry';
import { runCommand, useDirectory } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { waitOptions } from './wait-options.ts';

const validity = { notBefore: new Date(Date.now() - 60_000), notAfter: new Date(Date.now() + 90 * 24 * 3_600_000) };
const ca = createCa({ name: 'Orders', validity });
const issue = (...names: readonly string[]) =>
  ca.issue({ subject: 'test', names, roles: ['client', 'server'], validity });
const listeners = [{ name: 'SSL', host: '127.0.0.1', port: 0 }];
const directory = useDirectory();

beforeAll(async () => {
  await Promise.all([writeKeyStore('broker-1'), writeFile(join(directory, 'ca.pem'), ca.certificate)]);
});

/** As `streambus certs` writes it: in one file, which is replaced as a whole. */
async function writeKeyStore(name: string): Promise<void> {
  const { privateKey, certificate } = issue('localhost', name);
  await writeFile(join(directory, 'new.pem'), privateKey + certificate, { mode: 0o600 });
  await rename(join(directory, 'new.pem'), join(directory, 'broker.pem'));
}

/** The names in the certificate that new clients get. */
async function namesAt(port: number): Promise<string | undefined> {
  const socket = tls.connect({ host: '127.0.0.1', port, ca: ca.certificate, servername: 'localhost' });
  try {
    await new Promise((resolve, reject) => socket.once('secureConnect', resolve).once('error', reject));
    return socket.getPeerX509Certificate()?.subjectAltName;
  } finally {
    socket.destroy();
  }
}

describe('a listener with TLS', () => {
  it('knows clients by their certificates, and gives the others new ones without disconnecting', async () => {
    const logger = createRecordingLogger();
    await using broker = await startBroker({
      logger,
      config: {
        listeners,
        sslKeystoreLocation: join(directory, 'broker.pem'),
        sslTruststoreLocation: join(directory, 'ca.pem'),
        sslClientAuth: 'requested',
      },
    });
    const connection = await createNodeNetwork().connect(broker.kafkaAddress, { timeoutMs: 10_000 });
    const credentials = issue();
    const secured = await createNodeTls().secure(connection, { role: 'client', credentials, timeoutMs: 10_000 });
    const client = createProtocolClient(secured.connection, { clock: nodeClock, clientId: 'test' });
    const metadata = () => client.call(apis.metadata, 12, { topics: [] });
    expect((await metadata()).brokers).toMatchObject([broker.kafkaAddress]);

    await writeKeyStore('renewed');
    await vi.waitFor(async () => expect(await namesAt(broker.kafkaAddress.port)).toContain('renewed'), waitOptions);
    await writeFile(join(directory, 'broker.pem'), 'damaged');
    await vi.waitFor(() => expect(JSON.stringify(logger.lines)).toContain('cannot be used'), waitOptions);
    expect(await namesAt(broker.kafkaAddress.port)).toContain('renewed');
    expect((await metadata()).brokers).toHaveLength(1);
    client.close();
    await writeKeyStore('broker-1');
  });

  it('serves its registry to fromSubject and to an import that have a client certificate', async () => {
    const [sslKeystoreLocation, sslTruststoreLocation] = [join(directory, 'broker.pem'), join(directory, 'ca.pem')];
    await using broker = await startBroker({
      logger: createRecordingLogger(),
      config: {
        listeners,
        sslKeystoreLocation,
        sslTruststoreLocation,
        sslClientAuth: 'required',
        superUsers: 'User:CN=test;User:test',
      },
    });
    const registry = `https://localhost:${broker.kafkaAddress.port}`;
    const [trusting, full] = [join(directory, 'trusting.properties'), join(directory, 'client.properties')];
    const store = (name: string, path: string): string =>
      `ssl.${name}.type=PEM\nssl.${name}.location=${path.replaceAll('\\', '/')}\n`;
    const trust = `security.protocol=SSL\n${store('truststore', sslTruststoreLocation)}`;
    await writeFile(trusting, trust);
    await writeFile(full, trust + store('keystore', sslKeystoreLocation));
    const run = (...args: string[]) => runCommand(['schemas', ...args, '--command-config', full], { input: '"int"' });
    expect(await run('register', 'orders-value', '-', '--registry', registry)).toMatchObject({ code: 0 });

    const encode = (options?: TlsOptions) =>
      fromSubject({ registry, ...(options && { tls: options }) }).encode(5, { topic: 'orders', part: 'value' });
    const { certificate: cert, privateKey: key } = issue();
    expect([...(await encode({ ca: ca.certificate, cert, key }))]).toEqual([0, 0, 0, 0, 1, 10]);
    await expect(encode()).rejects.toThrow(/certificate.*; set "ca" in the option tls/);
    await expect(encode({ ca: ca.certificate })).rejects.toThrow('if it requires a client certificate');

    const copy = (config: string) => run('import', '--from', registry, '--to', registry, '--from-config', config);
    expect(await copy(full)).toMatchObject({ code: 0, stdout: expect.stringContaining('1 are already here') });
    expect((await copy(trusting)).stderr).toMatch(/client certificate|certificate required/);
  });

  it('says what is wrong with its files, and refuses to start', async () => {
    const config = { listeners, sslKeystoreLocation: join(directory, 'ca.pem') };
    await expect(startBroker({ config })).rejects.toThrow(
      `ssl.keystore.location=${directory}/ca.pem contains no private key`,
    );
  });
});
