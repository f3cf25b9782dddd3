import { spawnSync } from 'node:child_process';
import { createPrivateKey, generateKeyPairSync, X509Certificate } from 'node:crypto';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createCa, loadCredentials, readKeyStore, readTrustStore, type StoreSource } from '../src/index.ts';
import { storedCertificate, trustStores } from './trust-stores.ts';

const validity = { notBefore: new Date('2026-01-01T00:00:00Z'), notAfter: new Date('2055-01-01T00:00:00Z') };
const root = createCa({ name: 'Orders', validity });
const ca = root.createIntermediate({ name: 'Orders 2026', validity });
const issued = ca.issue({ subject: 'broker-1', names: ['broker-1'], roles: ['server'], validity });
const key = createPrivateKey(issued.privateKey);
const [leaf = '', intermediate = ''] = issued.certificate.split(/(?<=-----END CERTIFICATE-----\n)/);
const whole = { certificate: issued.certificate, privateKey: issued.privateKey };

const hasOpenSsl = spawnSync('openssl', ['version']).status === 0;

function utf16(text: string): Buffer {
  return Buffer.from(`\uFEFF${text}`, 'utf16le');
}

describe('a key store in PEM form', () => {
  it.each<[string, string | Buffer]>([
    ['certificate first', leaf + intermediate + issued.privateKey],
    ['key first, the chain in another order, and the root', issued.privateKey + root.certificate + intermediate + leaf],
    [
      'CRLF and a byte order mark',
      Buffer.from(`\uFEFF${issued.privateKey}${issued.certificate}`.replaceAll('\n', '\r\n')),
    ],
    ['UTF-16, as PowerShell writes it', utf16(issued.privateKey + issued.certificate)],
    ['one line, with spaces', (issued.privateKey + issued.certificate).replaceAll('\n', ' ')],
    ['one line, with \\n', (issued.privateKey + issued.certificate).replaceAll('\n', '\\n')],
    [
      'texts of openssl between the parts',
      `Bag Attributes\n    friendlyName: a\n${issued.privateKey}subject=CN=a\n${issued.certificate}`,
    ],
    ['a key in the format of OpenSSL', String(key.export({ type: 'sec1', format: 'pem' })) + issued.certificate],
  ])('is read as people save it: %s', async (_, content) => {
    expect(await readKeyStore(content)).toEqual(whole);
  });

  it.each([
    ['PKCS#8', key.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'secret' })],
    ['the old format', key.export({ type: 'sec1', format: 'pem', cipher: 'aes-128-cbc', passphrase: 'secret' })],
  ])('may have an encrypted key: %s', async (_, encrypted) => {
    const content = `${encrypted}${issued.certificate}`.replaceAll('\n', '\r\n');
    expect(await readKeyStore(content, { keyPassword: 'secret' })).toEqual(whole);
    await expect(readKeyStore(content)).rejects.toMatchObject({ code: 'CREDENTIALS_NO_KEY_PASSWORD' });
    await expect(readKeyStore(content, { keyPassword: 'x' })).rejects.toMatchObject({
      code: 'CREDENTIALS_WRONG_KEY_PASSWORD',
    });
  });

  it('may have an RSA key in PKCS#1', async () => {
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    const pkcs1 = String(privateKey.export({ type: 'pkcs1', format: 'pem' }));
    await expect(readKeyStore(pkcs1 + issued.certificate)).rejects.toMatchObject({ code: 'CREDENTIALS_MISMATCH' });
  });

  it.skipIf(!hasOpenSsl)('may not have a short key (needs openssl)', async () => {
    const request = ['req', '-x509', '-newkey', 'rsa:1024', '-nodes', '-keyout', '-', '-subj', '/CN=a'];
    const { stdout } = spawnSync('openssl', request, { encoding: 'utf8' });
    await expect(readKeyStore(stdout)).rejects.toThrow('has an RSA key of 1024 bits; allowed: 2048 and more');
  });

  it.each([
    ['', 'CREDENTIALS_NO_KEY'],
    [issued.certificate, 'CREDENTIALS_NO_KEY'],
    [issued.privateKey, 'CREDENTIALS_NO_CERTIFICATE'],
    [issued.privateKey + root.certificate, 'CREDENTIALS_MISMATCH'],
    [issued.privateKey + issued.certificate.replace('MII', 'AAA'), 'CREDENTIALS_FORMAT'],
    [issued.privateKey.replace('MIG', 'AAA') + issued.certificate, 'CREDENTIALS_FORMAT'],
  ])('is refused with the reason %#', async (content, code) => {
    await expect(readKeyStore(content)).rejects.toMatchObject({ code });
  });
});

describe('a trust store', () => {
  it.each(Object.entries(trustStores))('in PKCS#12 is read: %s', async (_, content) => {
    const file = Buffer.from(content, 'base64');
    expect(await readTrustStore(file, { password: 'secret1' })).toBe(storedCertificate);
    await expect(readTrustStore(file, { password: 'x' })).rejects.toMatchObject({ code: 'CREDENTIALS_WRONG_PASSWORD' });
    await expect(readTrustStore(file)).rejects.toMatchObject({ code: 'CREDENTIALS_NO_PASSWORD' });
    const part = file.subarray(0, file.length / 2);
    await expect(readTrustStore(part, { password: 'secret1' })).rejects.toMatchObject({ code: 'CREDENTIALS_FORMAT' });
    await expect(readTrustStore(file, { type: 'PEM' })).rejects.toThrow('is in the format PKCS12, not PEM');
  });

  it('may be a certificate in DER form, or several in PEM form', async () => {
    expect(await readTrustStore(new X509Certificate(storedCertificate).raw)).toBe(storedCertificate);
    expect(await readTrustStore(storedCertificate + root.certificate)).toBe(storedCertificate + root.certificate);
    await expect(readTrustStore('')).rejects.toMatchObject({ code: 'CREDENTIALS_NO_CERTIFICATE' });
  });

  it('in the old format of Java is refused with the command that converts it', async () => {
    await expect(readTrustStore(Buffer.from('feedfeed00000002', 'hex'))).rejects.toThrow('-deststoretype PKCS12');
  });
});

describe.skipIf(!hasOpenSsl)('a key store in PKCS#12 (needs openssl)', () => {
  it.each([
    [[]],
    [['-keypbe', 'PBE-SHA1-3DES', '-certpbe', 'PBE-SHA1-3DES']],
    [['-keypbe', 'NONE', '-certpbe', 'NONE']],
  ])('of OpenSSL is read %#', async (options) => {
    using directory = mkdtempDisposableSync(join(tmpdir(), 'streambus-'));
    const [pem, file] = [join(directory.path, 'a.pem'), join(directory.path, 'a.p12')];
    writeFileSync(pem, issued.privateKey + issued.certificate, { mode: 0o600 });
    const { status } = spawnSync('openssl', [
      'pkcs12',
      '-export',
      '-in',
      pem,
      '-out',
      file,
      '-passout',
      'pass:secret',
      ...options,
    ]);
    expect(status).toBe(0);
    expect(await readKeyStore(readFileSync(file), { password: 'secret' })).toEqual(whole);
    if (options.includes('NONE')) return;
    const wrong = readKeyStore(readFileSync(file), { password: 'x' });
    await expect(wrong).rejects.toMatchObject({ code: 'CREDENTIALS_WRONG_PASSWORD' });
  });
});

it('errors name the setting, the file, the cause, and what to change', async () => {
  const settings = {
    from: 'ssl.keystore.location',
    password: 'ssl.keystore.password',
    keyPassword: 'ssl.key.password',
  };
  const encrypted = key.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'secret' });
  const files = new Map([
    ['/a.pem', issued.certificate],
    ['/b.pem', `${encrypted}${issued.certificate}`],
  ]);
  const readFile = async (path: string): Promise<Uint8Array> => {
    const content = files.get(path);
    if (content === undefined) throw new Error('there is no such file');
    return Buffer.from(content);
  };
  const errorOf = (path: string): Promise<string> => {
    const keyStore: StoreSource = { from: { path }, settings };
    return loadCredentials({ keyStore }, readFile).then(String, (error: Error) => error.message);
  };
  expect(await errorOf('/a.pem')).toBe(
    'ssl.keystore.location=/a.pem contains no private key (-----BEGIN PRIVATE KEY-----); allowed: a PEM file with a private key and its certificate, or a PKCS#12 file',
  );
  expect(await errorOf('/b.pem')).toMatch(
    /^ssl\.keystore\.location=\/b\.pem has an encrypted .*; set ssl\.key\.password$/,
  );
  expect(await errorOf('/c.pem')).toBe('ssl.keystore.location=/c.pem cannot be read: there is no such file');
});
