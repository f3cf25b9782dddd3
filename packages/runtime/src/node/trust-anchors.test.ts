import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { createCertificateAuthority } from '@streambus-testing/certificates';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Connection } from '../ports/network.ts';
import type { TlsCredentials, TlsPeer } from '../ports/tls.ts';
import { type ClientTlsOptions, secureClientConnection } from './client-tls.ts';
import { nodeClock } from './node-clock.ts';
import { createNodeNetwork } from './node-network.ts';
import { createNodeTls } from './node-tls.ts';
import { createNodeTlsServer } from './node-tls-server.ts';

const timeoutMs = 120_000;
const names = ['localhost'];
const root = createCertificateAuthority({ name: 'Root' });
const ours = root.createIntermediate({ name: 'Ours' });
const sibling = root.createIntermediate({ name: 'Sibling' });
const verifier = root.issue({ names });
const foreign = 'the certificate was not issued by a trusted CA';
const directory = mkdtempSync(join(tmpdir(), 'trust-anchors-'));
afterAll(() => rmSync(directory, { recursive: true }));

type Holder = Pick<TlsCredentials, 'certificate' | 'privateKey'>;
/** Resolves with why the holder is refused. */
type Verify = (holder: Holder) => Promise<string | undefined>;

const tls = createNodeTls();
const problemOf = (peer: TlsPeer) => (peer.verified ? undefined : peer.problem);
const messageOf = (error: Error) => error.message;

/** Connects a holder in its role to `verify`. */
async function meet(
  holder: Holder,
  role: 'client' | 'server',
  verify: (connection: Connection) => Promise<string | undefined>,
): Promise<string | undefined> {
  const network = createNodeNetwork();
  const accepted = Promise.withResolvers<Connection>();
  const listener = await network.listen({ host: '127.0.0.1', port: 0 }, accepted.resolve);
  const [near, far] = await Promise.all([network.connect(listener.address, { timeoutMs }), accepted.promise]);
  const [own, other] = role === 'client' ? [near, far] : [far, near];
  const credentials = { ...holder, authorities: root.certificate };
  const presenting = tls.secure(own, { role, credentials, timeoutMs }).catch(() => undefined);
  try {
    return await verify(other);
  } finally {
    near.destroy();
    far.destroy();
    await presenting;
    await listener.close();
  }
}

function asPeer(role: 'client' | 'server', authorities: string): Verify {
  const options = { role, credentials: { ...verifier, authorities }, timeoutMs };
  return (holder) =>
    meet(holder, role === 'client' ? 'server' : 'client', async (connection) =>
      problemOf((await tls.secure(connection, options)).peer),
    );
}

function asListener(authorities: string | undefined, own: Holder = verifier): Verify {
  const server = createNodeTlsServer({
    credentials: verifier,
    clientCertificates: 'required',
    protocols: ['TLSv1.3'],
    handshakeTimeoutMs: timeoutMs,
    maxHandshakes: 10,
  });
  server.renew({ ...own, authorities });
  return (holder) => meet(holder, 'client', (connection) => server.secure(connection).then(() => undefined, messageOf));
}

function asClient(options: ClientTlsOptions): Verify {
  return (holder) =>
    meet(holder, 'server', (connection) =>
      secureClientConnection(connection, 'localhost', options, timeoutMs).then(() => undefined, messageOf),
    );
}

const hasOpenSsl = spawnSync('openssl', ['version']).status === 0;
const openssl = (...args: string[]) => execFileSync('openssl', args, { cwd: directory, stdio: 'pipe' }).toString();
const read = (file: string) => readFileSync(join(directory, file), 'utf8');
const isCa = 'basicConstraints=critical,CA:TRUE';
const leaf = ['basicConstraints=CA:FALSE', 'subjectAltName=DNS:localhost'];

/** For the extensions that our own CA does not write. The result has the chain without the root. */
function certify(name: string, issuer: string | undefined, ...extensions: string[]): Holder {
  writeFileSync(join(directory, 'empty.cnf'), '');
  openssl(
    ...`req -x509 -config empty.cnf -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=${name}`.split(' '),
    ...['-keyout', `${name}.key`, '-out', `${name}.crt`, ...extensions.flatMap((each) => ['-addext', each])],
    ...(issuer === undefined ? [] : ['-CA', `${issuer}.crt`, '-CAkey', `${issuer}.key`]),
  );
  const certificate = issuer === undefined ? '' : read(`${name}.crt`) + read(`${issuer}.chain`);
  writeFileSync(join(directory, `${name}.chain`), certificate);
  return { certificate, privateKey: read(`${name}.key`) };
}

describe.each([
  { who: 'a dialing peer', trusting: (ca: string) => asPeer('client', ca), usage: 'serverAuth' },
  { who: 'an accepting peer', trusting: (ca: string) => asPeer('server', ca), usage: 'clientAuth' },
  { who: 'a listener', trusting: asListener, usage: 'clientAuth' },
  { who: 'a client', trusting: (ca: string) => asClient({ ca: [Buffer.from(ca)] }), usage: 'serverAuth' },
])('$who', ({ who, trusting, usage }) => {
  const refusal = (reason: string) => expect.stringMatching(who === 'a client' ? /certificate/ : reason);

  it('that trusts an intermediate CA admits what is below it, and nothing else', async () => {
    const verify = trusting(ours.certificate);
    const own = ours.issue({ names });
    expect(await verify(own)).toBeUndefined();
    expect(await verify({ ...own, certificate: `${new X509Certificate(own.certificate)}` })).toBeUndefined();
    expect(await verify(ours.createIntermediate({ name: 'Lower' }).issue({ names }))).toBeUndefined();
    for (const other of [sibling, root, root.createIntermediate({ name: 'Ours' })]) {
      const issued = other.issue({ names });
      expect(await verify(issued)).toEqual(refusal(foreign));
      const padded = issued.certificate + ours.certificate + root.certificate;
      expect(await verify({ ...issued, certificate: padded })).toEqual(refusal(foreign));
    }
    expect(await verify(ours.issue({ names, notAfter: new Date('2020-01-01') }))).toMatch(/expired/);
  });

  it('that trusts the root too admits a sibling CA', async () => {
    expect(await trusting(ours.certificate + root.certificate)(sibling.issue({ names }))).toBeUndefined();
  });

  it('admits nothing through a certificate that is not a CA', async () => {
    const own = ours.issue({ names });
    expect(await trusting(`${new X509Certificate(own.certificate)}`)(own)).toEqual(refusal(foreign));
  });

  it.each([
    ['2100-01-02', 'one of its CAs has expired'],
    ['1999-12-31', 'one of its CAs is not valid yet'],
  ])('follows the validity of an intermediate CA without a reload, to %s and back', async (date, reason) => {
    const [verify, own] = [trusting(ours.certificate), ours.issue({ names })];
    expect(await verify(own)).toBeUndefined();
    const clock = vi.spyOn(nodeClock, 'wallTimeMs').mockReturnValue(Date.parse(date));
    onTestFinished(() => clock.mockRestore());
    expect(await verify(own)).toEqual(refusal(reason));
    clock.mockRestore();
    expect(await verify(own)).toBeUndefined();
  });

  it.skipIf(!hasOpenSsl).each([
    ['nameConstraints=critical,permitted;DNS:localhost', true],
    ['nameConstraints=critical,permitted;DNS:example.com', false],
    ['extendedKeyUsage=serverAuth', usage === 'serverAuth'],
    ['extendedKeyUsage=clientAuth', usage === 'clientAuth'],
    ['extendedKeyUsage=codeSigning', false],
  ])('obeys %s of an intermediate CA, also for a trusted CA below it', async (extension, isAdmitted) => {
    certify('root', undefined, isCa);
    const middle = certify('middle', 'root', isCa, extension);
    const lower = certify('lower', 'middle', isCa);
    const holder = certify('leaf', 'lower', ...leaf);
    for (const { certificate } of [middle, lower])
      expect((await trusting(certificate)(holder)) === undefined).toBe(isAdmitted);
  });

  it.skipIf(!hasOpenSsl)('obeys the path length of an intermediate CA', async () => {
    certify('root', undefined, isCa);
    const verify = trusting(certify('middle', 'root', `${isCa},pathlen:0`).certificate);
    certify('lower', 'middle', isCa);
    expect(await verify(certify('leaf', 'middle', ...leaf))).toBeUndefined();
    expect(await verify(certify('leaf', 'lower', ...leaf))).toMatch(/path.length/i);
  });
});

it('a listener without a truststore does not trust its own intermediate CA', async () => {
  expect(await asListener(undefined, ours.issue({ names }))(ours.issue({ names }))).toContain(foreign);
});

it.skipIf(!hasOpenSsl)('a client keeps its revocation lists and its own trust settings', async () => {
  certify('root', undefined, isCa);
  const middle = certify('middle', 'root', isCa).certificate;
  const [good, revoked] = [certify('good', 'middle', ...leaf), certify('revoked', 'middle', ...leaf)];
  const listOf = (issuer: string, file?: string): string => {
    writeFileSync(join(directory, 'index'), '');
    writeFileSync(join(directory, 'ca.cnf'), '[ca]\ndefault_ca=ca\ndatabase=index\ndefault_md=sha256\n');
    const command = ['ca', '-config', 'ca.cnf', '-cert', `${issuer}.crt`, '-keyfile', `${issuer}.key`];
    if (file !== undefined) openssl(...command, '-revoke', file);
    return openssl(...command, '-gencrl', '-crldays', '1');
  };
  const [ca, crl] = [middle + read('root.crt'), [listOf('middle', 'revoked.crt'), listOf('root')]];
  expect(await asClient({ ca, crl })(good)).toBeUndefined();
  expect(await asClient({ ca, crl })(revoked)).toMatch(/revoked/);
  expect(await asClient({ ca: middle, crl })(revoked)).toBeDefined();
  expect(await asClient({ ca: middle, crl: [listOf('middle'), listOf('root', 'middle.crt')] })(good)).toBeDefined();
  const rejected = openssl('x509', '-in', 'middle.crt', '-addreject', 'serverAuth');
  expect(await asClient({ ca: middle + rejected })(good)).toBeDefined();
});

it('fetch trusts an intermediate CA in NODE_EXTRA_CA_CERTS, and not its sibling', async () => {
  const urls: string[] = [];
  for (const issuer of [ours, sibling]) {
    const { certificate: cert, privateKey: key } = issuer.issue({ names: ['127.0.0.1'] });
    const server = createServer({ cert, key }, async (request, response) => {
      response.writeHead(201).end(`${request.method} ${request.headers.authorization} ${await text(request)}`);
    });
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    urls.push(`https://127.0.0.1:${(server.address() as AddressInfo).port}`);
  }
  const program = `
    const { fetchWithTrustAnchors } = await import('${new URL('index.ts', import.meta.url)}');
    const request = { method: 'POST', headers: { authorization: 'key' }, body: Buffer.from('body') };
    for (const url of ${JSON.stringify(urls)}) {
      console.log(await fetchWithTrustAnchors(url, request).then(async (r) => r.status + ' ' + (await r.text()), (e) => e.cause.code));
    }`;
  writeFileSync(join(directory, 'extra.pem'), ours.certificate);
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['--use-bundled-ca', '--conditions=@streambus/source', '--input-type=module', '-e', program],
    { env: { NODE_EXTRA_CA_CERTS: join(directory, 'extra.pem') } },
  );
  const [admitted, refused] = ['201 POST key body', 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY'];
  expect(stdout.trim().split('\n')).toEqual([admitted, refused]);
});
