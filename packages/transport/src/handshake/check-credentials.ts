import {
  isUint8Array,
  rethrowProgrammingError,
  type Tls,
  type TlsCertificate,
  type TlsCredentials,
  toError,
} from '@streambus/runtime';
import { TransportError } from '../api/errors.ts';
import type { NodeId } from '../api/options.ts';
import { problemOfRenewal } from './check-renewal.ts';
import { quoted } from './verify-certificate.ts';

/** The node that will use the credentials, and the present time. */
export interface CredentialsUse {
  readonly nodeId: NodeId;
  /** The certificate must contain one of these names. */
  readonly certificateNames: readonly string[];
  readonly nowMs: number;
  /** The credentials that the new ones replace. */
  readonly present: TlsCredentials | undefined;
}

/**
 * Refuses new credentials that peers would not accept, so that the present ones stay in use.
 *
 * @returns the certificate of this node
 * @throws TransportError `TRANSPORT_CREDENTIALS`
 */
export function checkCredentials(tls: Tls, credentials: TlsCredentials, use: CredentialsUse): TlsCertificate {
  requirePem(credentials);
  const certificate = readCertificate(tls, credentials);
  const problem = problemOf(certificate, use) ?? (use.present && problemOfRenewal(use.present, credentials));
  if (problem === undefined) return certificate;
  throw new TransportError('TRANSPORT_CREDENTIALS', `the certificate of node ${use.nodeId} ${problem}`);
}

/** @throws TransportError `TRANSPORT_CREDENTIALS` */
export function requirePem(credentials: TlsCredentials): void {
  for (const name of ['certificate', 'privateKey', 'authorities'] as const) {
    const pem: unknown = credentials?.[name];
    if (typeof pem === 'string' || (name === 'privateKey' && isUint8Array(pem))) continue;
    throw new TransportError(
      'TRANSPORT_CREDENTIALS',
      `credentials.${name} must be a string in PEM format; read its file as 'utf8'`,
    );
  }
}

function problemOf(
  { names, roles, validFromMs, validUntilMs }: TlsCertificate,
  { certificateNames, nowMs }: CredentialsUse,
): string | undefined {
  if (!certificateNames.some((name) => names.includes(name))) {
    return `needs the name ${quoted(certificateNames)}; it has: ${names.join(', ') || 'none'}`;
  }
  if (nowMs > validUntilMs) return `expired at ${new Date(validUntilMs).toISOString()}`;
  if (nowMs < validFromMs) return `is not valid before ${new Date(validFromMs).toISOString()}`;
  // Each node is both client and server: see RemotePeer.
  if (roles.length < 2)
    return `has to serve as client and as server; its extended key usage allows: ${roles.join() || 'neither'}`;
  return undefined;
}

function readCertificate(tls: Tls, credentials: TlsCredentials): TlsCertificate {
  try {
    return tls.checkCredentials(credentials);
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    const cause = toError(thrown);
    throw new TransportError('TRANSPORT_CREDENTIALS', cause.message, { cause });
  }
}
