import type { X509Certificate } from 'node:crypto';
import type * as tls from 'node:tls';
import type { TlsPeer, TlsRole } from '../ports/tls.ts';
import { describeCertificate, tlsProblems } from '../ports/tls-certificates.ts';
import { nodeClock } from './node-clock.ts';

/** OpenSSL's error codes for a certificate whose issuer is not among the trusted CAs. */
const foreignCodes: ReadonlySet<string> = new Set([
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'CERT_SIGNATURE_FAILURE',
]);

/** The peer of a socket whose handshake is complete. */
export function peerOf(socket: tls.TLSSocket, ownRole: TlsRole): TlsPeer {
  // The declared type is Error, but Node returns the name of the error code.
  const code = String(socket.authorizationError);
  // Before `getPeerX509Certificate`, which takes the chain from a client's socket.
  const issuerProblem = code === 'UNABLE_TO_GET_ISSUER_CERT' ? problemOfIssuers(socket) : undefined;
  const certificate = socket.getPeerX509Certificate();
  if (certificate === undefined) return { verified: false, problem: tlsProblems.none };
  if (socket.authorized) return { verified: true, ...describeCertificate(certificate) };
  const peerRole = ownRole === 'client' ? 'server' : 'client';
  return { verified: false, problem: issuerProblem ?? problemOf(code, certificate, peerRole) };
}

/** Outside its validity, a trusted intermediate CA is no anchor, and OpenSSL reports only that its root is missing. */
function problemOfIssuers(socket: tls.TLSSocket): string | undefined {
  const nowMs = nodeClock.wallTimeMs();
  const seen = new Set<tls.DetailedPeerCertificate>();
  let issuer: tls.DetailedPeerCertificate | undefined = socket.getPeerCertificate(true).issuerCertificate;
  for (; issuer !== undefined && !seen.has(issuer); issuer = issuer.issuerCertificate) {
    if (Date.parse(issuer.valid_to) <= nowMs) return tlsProblems.expiredIssuer;
    if (Date.parse(issuer.valid_from) > nowMs) return tlsProblems.earlyIssuer;
    seen.add(issuer);
  }
  return undefined;
}

function problemOf(code: string, certificate: X509Certificate, role: TlsRole): string {
  if (foreignCodes.has(code)) return tlsProblems.foreign;
  if (code === 'INVALID_PURPOSE') return tlsProblems.otherRole(role);
  if (code === 'CERT_HAS_EXPIRED') {
    const validUntilMs = certificate.validToDate.getTime();
    return validUntilMs < nodeClock.wallTimeMs() ? tlsProblems.expired(validUntilMs) : tlsProblems.expiredIssuer;
  }
  if (code === 'CERT_NOT_YET_VALID') return tlsProblems.early(certificate.validFromDate.getTime());
  return tlsProblems.other(code);
}
