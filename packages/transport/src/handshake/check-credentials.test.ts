import { generateKeyPairSync, sign, X509Certificate } from 'node:crypto';
import type { Tls, TlsCredentials } from '@streambus/runtime';
import { describe, expect, it } from 'vitest';
import { certified, credentials, startScriptedNode } from '../../test/support/scripted-node.ts';
import { checkCredentials, requirePem } from './check-credentials.ts';
import { problemOfRenewal } from './check-renewal.ts';
import { checkPeerCertificate } from './verify-certificate.ts';

const hex = (text: string): Buffer => Buffer.from(text, 'hex');

function der(tag: number, ...parts: Buffer[]): Buffer {
  const { length } = Buffer.concat(parts);
  const long = length < 256 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.of(tag, ...(length < 128 ? [length] : long)), ...parts]);
}

const sequence = (...parts: Buffer[]): Buffer => der(0x30, ...parts);
const [critical, notCritical] = ['0101ff', '010100'];
const extension = (id: string, flag: string, value: string): Buffer =>
  sequence(der(6, hex(id)), hex(flag), der(4, hex(value)));
const isCa = extension('551d13', critical, '30030101ff');

function party(name: string) {
  const commonName = sequence(hex('0603550403'), der(0x0c, Buffer.from(name)));
  return { name: sequence(der(0x31, commonName)), ...generateKeyPairSync('ed25519') };
}
type Party = ReturnType<typeof party>;

/** Any certificate (RFC 5280 section 4.1), including those that a CA would not issue. */
function issue(subject: Party, issuer: Party, ...extensions: Buffer[]): string {
  const [versionAndSerial, ed25519] = [hex('a003020102020101'), hex('300506032b6570')];
  const validity = sequence(...['00', '49'].map((year) => der(0x17, Buffer.from(`${year}0101000000Z`))));
  const key = subject.publicKey.export({ type: 'spki', format: 'der' });
  const last = extensions.length > 0 ? der(0xa3, sequence(...extensions)) : hex('');
  const signed = sequence(versionAndSerial, ed25519, issuer.name, validity, subject.name, key, last);
  return new X509Certificate(
    sequence(signed, ed25519, der(3, hex('00'), sign(null, signed, issuer.privateKey))),
  ).toString();
}

const [root, other, upper, lower, node] = [
  party('root'),
  party('other'),
  party('upper'),
  party('lower'),
  party('node'),
];
const [rootCa, otherCa] = [issue(root, root, isCa), issue(other, other, isCa)];
const [upperCa, lowerCa] = [issue(upper, root, isCa), issue(lower, upper, isCa)];
const having = (certificate: string, authorities = rootCa): TlsCredentials => ({
  certificate,
  authorities,
  privateKey: '',
});
const present = having(issue(node, root));

describe('a renewed certificate', () => {
  it.each([
    ['the same CA', present],
    ['a CA that only the present credentials trust', having(issue(node, root), otherCa)],
    ['a CA that only the new credentials trust', having(issue(node, other), rootCa + otherCa)],
    ['an unknown CA, if it is trusted itself', having(issue(node, other), issue(node, other))],
    ['intermediate CAs in any order', having(issue(node, lower) + otherCa + upperCa + lowerCa)],
  ])('may come from %s', (_, next) => expect(problemOfRenewal(present, next)).toBeUndefined());

  it.each([
    ['an unknown CA', issue(node, other)],
    ['an unknown CA that it includes', issue(node, other) + otherCa],
    ['an unknown CA, beside a trusted one', issue(node, other) + upperCa + rootCa],
    ['a CA with the trusted name and another key', issue(node, { ...other, name: root.name })],
    ['a CA with the trusted key and another name', issue(node, { ...root, name: other.name })],
    ['a chain with a gap', issue(node, lower) + lowerCa],
    ['a chain with a cycle', issue(node, lower) + lowerCa + issue(upper, lower, isCa)],
    ['a trusted certificate that is not a CA', issue(node, upper) + issue(upper, root)],
    ['an empty file', ''],
  ])('must not come from %s, unless the node does not trust its present one either', (_, certificate) => {
    expect(problemOfRenewal(present, having(certificate))).toContain('was not issued by a CA');
    expect(problemOfRenewal(having(issue(node, other)), having(certificate))).toBeUndefined();
  });

  it.each([
    ['551d0f', critical, '03020780', undefined],
    ['551d0f', '', '030205a0', undefined],
    ['551d0f', critical, '03020560', 'digitalSignature'],
    ['551d0f', '', '03020520', 'digitalSignature'],
    ['551d11', critical, '3003820161', undefined],
    ['551d25', critical, '300a06082b06010505070301', undefined],
    ['2a0304', '', '0500', undefined],
    ['2a0304', notCritical, '0500', undefined],
    ['2a0304', critical, '', 'critical extension'],
    ['2a0304', critical, '0500', 'critical extension'],
    ['2a551d0f', critical, '0500', 'critical extension'],
    ['551d0f01', critical, '0500', 'critical extension'],
  ])('with the extension %s %s %s has the problem %s', (id, flag, value, problem) => {
    // The extensions before it have lengths of one, two and three bytes.
    const before = [0, 127, 128, 300].map((length, at) => extension(`2a050${at}`, '', '00'.repeat(length)));
    const next = having(issue(node, upper, ...before, extension(id, flag, value)) + upperCa);
    expect(problemOfRenewal(present, next)).toEqual(problem && expect.stringContaining(problem));
  });

  it('is compared with the latest credentials, not the first', async () => {
    const { transport } = await startScriptedNode({ tls: { credentials: present } });
    transport.reloadCredentials(having(issue(node, other), otherCa));
    expect(() => transport.reloadCredentials(having(present.certificate, otherCa))).toThrow('was not issued by a CA');
  });
});

it('a certificate is valid from its first to its last millisecond, with any one of the names', () => {
  const certificate = { ...certified('a', 'b'), validFromMs: 10, validUntilMs: 20 };
  const tls: Tls = { checkCredentials: () => certificate, secure: () => expect.unreachable() };
  const checkAt = (nowMs: number) =>
    checkCredentials(tls, credentials, { nodeId: 1, certificateNames: ['c', 'b'], nowMs, present: undefined });
  expect([10, 20].map(checkAt)).toEqual([certificate, certificate]);
  const use = { nodeId: 1, certificateNames: ['c'], nowMs: 10, present: undefined };
  expect(() => checkCredentials(tls, credentials, use)).toThrow('needs the name');
  expect(() => checkAt(9)).toThrow('is not valid before');
  expect(() => checkAt(21)).toThrow('expired');
});

it.each(['certificate', 'privateKey', 'authorities'])(
  'credentials need %s, and only the key may be bytes',
  async (name) => {
    const { transport } = await startScriptedNode({ tls: { credentials } });
    expect(() => transport.reloadCredentials(undefined as never)).toThrow('must be a string');
    expect(() => transport.reloadCredentials({ ...credentials, [name]: undefined })).toThrow(
      `${name} must be a string`,
    );
    const withBytes = () => requirePem({ ...credentials, [name]: Buffer.of() });
    if (name === 'privateKey') expect(withBytes).not.toThrow();
    else expect(withBytes).toThrow(`${name} must be a string`);
  },
);

it.each([
  [['x', 'b'], undefined],
  [['x', 'B'], "node 1 needs a certificate with the name 'a' or 'b'; this one has: x, B"],
  [[], "node 1 needs a certificate with the name 'a' or 'b'; this one has: none"],
])('the certificate of a peer needs one of its names, as written: %j', (names, detail) => {
  expect(checkPeerCertificate(certified(...names), 1, ['a', 'b'])?.detail).toBe(detail);
  expect(checkPeerCertificate(certified(...names), 1, [])?.reason).toBe('certificate-name');
});
