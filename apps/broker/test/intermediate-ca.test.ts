import { X509Certificate } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type CertificateAuthority, type CertificateRole, createCa } from '@streambus/certificates';
import { freePort } from '@streambus/runtime/node';
import { runCommand, useDirectory } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { dayMs, startShiftable, startThree } from './outlook-cluster.ts';

const directory = useDirectory();
const until = (days: number) => ({
  notBefore: new Date(Date.now() - 400 * dayMs),
  notAfter: new Date(Date.now() + days * dayMs),
});
const validity = until(365);
const root = createCa({ name: 'root', validity });
const ours = root.createIntermediate({ name: 'ours', validity });
const sibling = root.createIntermediate({ name: 'sibling', validity });
const expired = root.createIntermediate({ name: 'expired', validity: until(-1) });
let files = 0;

function write(text: string): string {
  const path = join(directory, `${files++}.pem`);
  writeFileSync(path, text, { mode: 0o600 });
  return path;
}

function issue(ca: CertificateAuthority, subject = 'node-1', roles: CertificateRole[] = ['client', 'server']): string {
  const { certificate, privateKey } = ca.issue({ subject, names: [subject, '127.0.0.1'], roles, validity });
  return certificate + privateKey;
}

it('brokers that trust only an intermediate CA form a cluster', async () => {
  await using cluster = await startThree((id) => ({
    peerTls: 'required',
    sslKeystoreLocation: write(issue(ours, `node-${id}`)),
    sslTruststoreLocation: write(ours.certificate),
  }));
  expect(await cluster.of(1).run('topics create orders --replicas 3')).toMatchObject({ code: 0 });
});

it('a listener and the command line trust an intermediate CA, and not its sibling', async () => {
  await using broker = await startShiftable({
    listeners: [{ name: 'SSL', host: '127.0.0.1', port: 0 }],
    sslKeystoreLocation: write(issue(ours)),
    sslTruststoreLocation: write(ours.certificate),
    sslClientAuth: 'required',
  });
  const list = (trusted: CertificateAuthority, issuer: CertificateAuthority) => {
    const stores = `ssl.truststore.location=${write(trusted.certificate)}\nssl.keystore.location=${write(issue(issuer, 'ann'))}`;
    return broker.run(['topics', 'list', '--command-config', write(`security.protocol=SSL\n${stores}\n`)]);
  };
  expect(await list(ours, ours)).toMatchObject({ code: 0 });
  expect(await list(ours, sibling)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('closed the connection'),
  });
  expect(await list(sibling, ours)).toMatchObject({ code: 1, stderr: expect.stringContaining('CA') });
});

const own = issue(ours);

it.each([
  ['its intermediate CA', own, ours.certificate, []],
  ['its root', own, root.certificate, []],
  ['a sibling CA', own, sibling.certificate, ['is missing', 'refuse this certificate']],
  ['the certificate itself', own, `${new X509Certificate(own)}`, ['is missing', 'refuse this certificate']],
  ['its expired CA', issue(expired), expired.certificate, ['refuse this certificate', '"CN=expired" has expired']],
  ['the CA of a server certificate', issue(ours, 'node-1', ['server']), ours.certificate, ['as client and as server']],
])('doctor agrees with the handshake on a truststore with %s', async (_, keyStore, trustStore, messages) => {
  const settings = [
    `peer.listen=127.0.0.1:${await freePort()}`,
    `admin.listen=127.0.0.1:${await freePort()}`,
    `kafka.listen=127.0.0.1:${await freePort()}`,
    'peer.tls=required',
    `ssl.keystore.location=${write(keyStore)}`,
    `ssl.truststore.location=${write(trustStore)}`,
  ].flatMap((each) => ['--set', each]);
  const { stdout } = await runCommand(['doctor', '--json', '--data-dir', join(directory, 'data'), ...settings]);
  const all: readonly { check: string; status: string; message: string }[] = JSON.parse(stdout).findings;
  const findings = all.filter(({ check }) => check === 'certificates');
  expect(findings, stdout).not.toEqual([]);
  expect(findings.filter(({ status }) => status !== 'ok').map(({ message }) => message)).toEqual(
    messages.map((message) => expect.stringContaining(message)),
  );
});

it.each<[string, CertificateRole[], boolean]>([
  ['node-1', ['client', 'server'], true],
  ['streambus-broker', ['client', 'server'], true],
  ['node-1', ['server'], false],
  ['node-1', ['client'], false],
  ['node-2', ['client', 'server'], false],
  ['NODE-1', ['client', 'server'], false],
])('doctor fails exactly if the broker cannot start: a certificate of %s for %j', async (name, roles, starts) => {
  const [keyStore, trustStore] = [write(issue(ours, name, roles)), write(ours.certificate)];
  const address = { host: '127.0.0.1', port: await freePort() };
  const settings = [
    `peers=1@127.0.0.1:${address.port}`,
    'peer.tls=required',
    `admin.listen=127.0.0.1:${await freePort()}`,
    `kafka.listen=127.0.0.1:${await freePort()}`,
    `ssl.keystore.location=${keyStore}`,
    `ssl.truststore.location=${trustStore}`,
  ].flatMap((each) => ['--set', each]);
  const { stdout } = await runCommand(['doctor', '--json', '--storage', 'memory', ...settings]);
  const findings: readonly { check: string; status: string }[] = JSON.parse(stdout).findings;
  const passes = findings.every(({ check, status }) => check !== 'certificates' || status !== 'problem');
  const outcome = await startShiftable({
    peers: [{ id: 1, address }],
    peerTls: 'required',
    sslKeystoreLocation: keyStore,
    sslTruststoreLocation: trustStore,
  }).then(
    (broker) => broker[Symbol.asyncDispose]().then(() => 'started'),
    (error: Error) => error.message,
  );
  expect(outcome).toMatch(starts ? 'started' : 'the certificate of node 1');
  expect(passes, stdout).toBe(starts);
});
