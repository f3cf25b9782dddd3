import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { toError } from '../base/errors.ts';
import { type TlsCertificate, type TlsCredentials, TlsError, type TlsRole } from './tls.ts';

/** A certificate, followed by the intermediate certificates up to a CA. */
export type CertificateChain = readonly [X509Certificate, ...X509Certificate[]];

/** {@link TlsCredentials}, parsed. */
export interface ReadCredentials {
  readonly chain: CertificateChain;
  readonly authorities: readonly X509Certificate[];
}

const pemCertificate = /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g;

/** OIDs of the extended key usages by role (RFC 5280 section 4.2.1.12). */
const keyPurposes: Readonly<Record<TlsRole, string>> = { client: '1.3.6.1.5.5.7.3.2', server: '1.3.6.1.5.5.7.3.1' };

/**
 * @throws TlsError `TLS_CREDENTIALS` when a part cannot be parsed, or the private key does not match the certificate
 */
export function readCredentials(credentials: TlsCredentials): ReadCredentials {
  const chain = readCertificates(credentials.certificate, 'certificate');
  const authorities = readCertificates(credentials.authorities, 'authorities');
  const privateKey = readPrivateKey(credentials.privateKey);
  if (!chain[0].checkPrivateKey(privateKey)) {
    throw credentialsError(`privateKey does not match the certificate of ${nameOf(chain[0])}`);
  }
  return { chain, authorities };
}

/** Extracts the properties of a certificate. */
export function describeCertificate(certificate: X509Certificate): TlsCertificate {
  return {
    names: alternativeNames(certificate.subjectAltName ?? ''),
    fingerprint: certificate.fingerprint256,
    validFromMs: certificate.validFromDate.getTime(),
    validUntilMs: certificate.validToDate.getTime(),
    roles: (['client', 'server'] as const).filter((role) => mayServeAs(certificate, role)),
  };
}

/** Whether a certificate may be used for the role: it has no extended key usage, or one that includes the role. */
export function mayServeAs(certificate: X509Certificate, role: TlsRole): boolean {
  const purposes: readonly string[] | undefined = certificate.keyUsage;
  return purposes === undefined || purposes.includes(keyPurposes[role]);
}

/** The certificates of a PEM text, at least one. Text between them is ignored. */
export function readCertificates(pem: string, what: string): CertificateChain {
  const [first, ...others] = (pem.match(pemCertificate) ?? []).map((block, index) => {
    try {
      return new X509Certificate(block);
    } catch (error) {
      throw credentialsError(`${what}: certificate ${index + 1} cannot be parsed: ${toError(error).message}`, error);
    }
  });
  if (first === undefined) throw credentialsError(`${what} contains no PEM certificate (-----BEGIN CERTIFICATE-----)`);
  return [first, ...others];
}

function readPrivateKey(pem: string): KeyObject {
  try {
    return createPrivateKey(pem);
  } catch (error) {
    throw credentialsError('privateKey is not an unencrypted PEM private key (-----BEGIN PRIVATE KEY-----)', error);
  }
}

/** Parses Node's format `DNS:a, URI:b`, in which ambiguous names are quoted, with escaped commas. */
function alternativeNames(text: string): string[] {
  return text.split(', ').flatMap((entry) => {
    const name = /^(?:DNS|URI):(.*)$/s.exec(entry)?.[1];
    if (name === undefined) return [];
    return [name.startsWith('"') ? String(JSON.parse(name)) : name];
  });
}

function nameOf(certificate: X509Certificate): string {
  return certificate.subject.replaceAll('\n', ', ') || certificate.fingerprint256;
}

/** An error about a key must not contain the key. */
function credentialsError(message: string, cause?: unknown): TlsError {
  return new TlsError('TLS_CREDENTIALS', `TLS credentials: ${message}`, { cause });
}

/** Descriptions of certificate errors, which are logged on both sides. */
export const tlsProblems = {
  none: 'no certificate was presented',
  foreign: 'the certificate was not issued by a trusted CA',
  expired: (validUntilMs: number): string => `the certificate expired at ${isoTime(validUntilMs)}`,
  early: (validFromMs: number): string => `the certificate is not valid before ${isoTime(validFromMs)}`,
  expiredIssuer: 'the certificate of one of its CAs has expired',
  earlyIssuer: 'the certificate of one of its CAs is not valid yet',
  otherRole: (role: TlsRole): string => `the certificate may not be used by a ${role}`,
  other: (code: string): string => `the certificate was rejected: ${code}`,
} as const;

function isoTime(timeMs: number): string {
  return new Date(timeMs).toISOString();
}
