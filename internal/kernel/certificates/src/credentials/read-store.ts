import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { CredentialsError } from './credentials-error.ts';
import { readPkcs12 } from './pkcs12.ts';

/** The formats of stores, with Kafka's names. Java writes PKCS12 files of type JKS as well. */
export const storeTypes = ['PEM', 'PKCS12', 'JKS'] as const;

/** One of {@link storeTypes}. */
export type StoreType = (typeof storeTypes)[number];

const minRsaBits = 2048;

/** How to open a store. */
export interface StoreOptions {
  /** Required format. Default: recognized by the content. */
  readonly type?: StoreType | undefined;
  readonly password?: string | undefined;
  /** Default: the password of the store. */
  readonly keyPassword?: string | undefined;
  /** Lets other work run during long computations, in a process that has any. */
  readonly pause?: (() => Promise<void>) | undefined;
}

/** A private key and its certificate, in PEM form. */
export interface KeyStore {
  /** The certificate, followed by those of its intermediate CAs. */
  readonly certificate: string;
  /** The unencrypted private key. */
  readonly privateKey: string;
}

/** The content of a store, in the order of the file. */
export interface StoreContent {
  readonly certificates: readonly X509Certificate[];
  readonly privateKeys: readonly KeyObject[];
}

/**
 * Reads a private key and its certificate: a PEM text or file with both in any order, or a PKCS#12 file.
 *
 * @throws CredentialsError
 */
export async function readKeyStore(content: Uint8Array | string, options: StoreOptions = {}): Promise<KeyStore> {
  const { certificates, privateKeys } = await openStore(content, options);
  if (privateKeys.length === 0) {
    throw new CredentialsError('CREDENTIALS_NO_KEY', 'contains no private key (-----BEGIN PRIVATE KEY-----)');
  }
  if (certificates.length === 0) throw noCertificate();
  for (const privateKey of privateKeys) {
    const own = certificates.find((certificate) => certificate.checkPrivateKey(privateKey));
    if (own === undefined) continue;
    refuseShortKey(privateKey);
    const chain = [own, ...intermediatesOf(own, certificates)];
    return { certificate: chain.join(''), privateKey: String(privateKey.export({ type: 'pkcs8', format: 'pem' })) };
  }
  const names = certificates.map(({ subject }) => subject.replaceAll('\n', ', ')).join('; ');
  throw new CredentialsError(
    'CREDENTIALS_MISMATCH',
    `has a private key that does not belong to any of its certificates (${names})`,
  );
}

/** OpenSSL refuses such keys, with a message that names neither the file nor the allowed length. */
function refuseShortKey({ asymmetricKeyDetails }: KeyObject): void {
  const bits = asymmetricKeyDetails?.modulusLength ?? minRsaBits;
  if (bits >= minRsaBits) return;
  throw new CredentialsError(
    'CREDENTIALS_SHORT_KEY',
    `has an RSA key of ${bits} bits; allowed: ${minRsaBits} and more`,
  );
}

/**
 * Reads trusted certificates: a PEM text or file, a single certificate in DER form, or a PKCS#12 file.
 *
 * @returns the certificates in PEM form
 * @throws CredentialsError
 */
export async function readTrustStore(content: Uint8Array | string, options: StoreOptions = {}): Promise<string> {
  const { certificates } = await openStore(content, options);
  if (certificates.length === 0) throw noCertificate();
  return certificates.join('');
}

function noCertificate(): CredentialsError {
  return new CredentialsError('CREDENTIALS_NO_CERTIFICATE', 'contains no certificate (-----BEGIN CERTIFICATE-----)');
}

async function openStore(content: Uint8Array | string, options: StoreOptions): Promise<StoreContent> {
  const type = typeof content === 'string' ? 'PEM' : typeOf(content);
  const { type: wanted = type } = options;
  if (type !== wanted && !(type === 'PKCS12' && wanted === 'JKS')) {
    throw new CredentialsError('CREDENTIALS_FORMAT', `is in the format ${type}, not ${wanted}`);
  }
  switch (type) {
    case 'PEM':
      return readPem(typeof content === 'string' ? content : textOf(content), options);
    case 'PKCS12':
      return readPkcs12(Buffer.from(content), {
        password: options.password,
        keyPassword: options.keyPassword,
        pause: options.pause,
      });
    default:
      throw new CredentialsError(
        'CREDENTIALS_FORMAT',
        'is a Java key store in the old format JKS; convert it with "keytool -importkeystore -srckeystore FILE -destkeystore NEW -deststoretype PKCS12"',
      );
  }
}

/** Recognizes a format by the first bytes. */
function typeOf(content: Uint8Array): StoreType {
  const start = Buffer.from(content.subarray(0, 16)).toString('hex');
  if (start.startsWith('feedfeed') || start.startsWith('cececece')) return 'JKS';
  // A sequence whose first element is the version 3 (RFC 7292 section 4).
  if (/^30(80|[0-7].|81..|82....|83......)020103/.test(start)) return 'PKCS12';
  return 'PEM';
}

/** A single certificate is often in DER format, which is PEM without the base64 text encoding. */
function textOf(content: Uint8Array): string {
  if (content[0] !== 0x30) return decodeText(content);
  return `-----BEGIN CERTIFICATE-----\n${Buffer.from(content).toString('base64')}\n-----END CERTIFICATE-----`;
}

function readPem(text: string, options: StoreOptions): StoreContent {
  const blocks = pemBlocks(text);
  return {
    certificates: blocks.filter(({ label }) => /^(X509 )?CERTIFICATE$/.test(label)).map(parseCertificate),
    privateKeys: blocks.filter(({ label }) => label.endsWith('PRIVATE KEY')).map((block) => parseKey(block, options)),
  };
}

function parseCertificate({ text }: PemBlock, index: number): X509Certificate {
  try {
    return new X509Certificate(text);
  } catch {
    throw new CredentialsError('CREDENTIALS_FORMAT', `has a damaged certificate (number ${index + 1} in the file)`);
  }
}

function parseKey({ label, text }: PemBlock, { password, keyPassword = password }: StoreOptions): KeyObject {
  const isEncrypted = label.startsWith('ENCRYPTED') || text.includes('Proc-Type: 4,ENCRYPTED');
  if (isEncrypted && keyPassword === undefined) {
    throw new CredentialsError(
      'CREDENTIALS_NO_KEY_PASSWORD',
      'has an encrypted private key, and there is no password for it',
    );
  }
  try {
    return createPrivateKey({ key: text, ...(isEncrypted && { passphrase: keyPassword }) });
  } catch {
    throw isEncrypted
      ? new CredentialsError(
          'CREDENTIALS_WRONG_KEY_PASSWORD',
          'has an encrypted private key, and its password is wrong',
        )
      : new CredentialsError('CREDENTIALS_FORMAT', 'has a damaged private key');
  }
}

/** The intermediate CAs between a certificate and its root. The root is omitted, because clients have it. */
function intermediatesOf(certificate: X509Certificate, others: readonly X509Certificate[]): readonly X509Certificate[] {
  const chain: X509Certificate[] = [];
  for (let last = certificate; ;) {
    const issuer = others.find((each) => each !== last && !chain.includes(each) && hasIssued(each, last));
    if (issuer === undefined || hasIssued(issuer, issuer)) return chain;
    chain.push(issuer);
    last = issuer;
  }
}

function hasIssued(issuer: X509Certificate, certificate: X509Certificate): boolean {
  return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
}

/** A section of a PEM file (RFC 7468): `-----BEGIN label-----`. */
interface PemBlock {
  readonly label: string;
  /** The block in the strict format that OpenSSL parses. */
  readonly text: string;
}

/**
 * The sections of a PEM text. Text between them is ignored.
 *
 * Files and variables pass through editors, shells and web forms: line ends may be CRLF, spaces or the two characters
 * `\n`, and lines may have any length.
 */
function pemBlocks(text: string): readonly PemBlock[] {
  const found = text.replaceAll('\\n', '\n').matchAll(/-----BEGIN ([A-Z0-9 ]+)-----([\s\S]*?)-----END \1-----/g);
  return Array.from(found, ([, label = '', body = '']) => ({ label, text: strictPem(label, body) }));
}

function strictPem(label: string, body: string): string {
  // The headers of an encrypted key in the old format (RFC 1421) end with an empty line.
  const [, headers = '', content = body] = /^\s*(Proc-Type:[\s\S]*?\n)\s*\n([\s\S]*)$/.exec(unix(body)) ?? [];
  const lines = content.replace(/\s+/g, '').match(/.{1,64}/g) ?? [];
  const head = headers === '' ? [] : [`${headers.trim()}\n`];
  return [`-----BEGIN ${label}-----`, ...head, ...lines, `-----END ${label}-----`, ''].join('\n');
}

function unix(text: string): string {
  return text.replace(/\r\n?/g, '\n');
}

/** Decodes a text file: UTF-8, or UTF-16 as some Windows programs write it. */
function decodeText(content: Uint8Array): string {
  const [first, second] = content;
  if (first === 0xff && second === 0xfe) return new TextDecoder('utf-16le').decode(content);
  if (first === 0xfe && second === 0xff) return new TextDecoder('utf-16be').decode(content);
  return new TextDecoder().decode(content);
}
