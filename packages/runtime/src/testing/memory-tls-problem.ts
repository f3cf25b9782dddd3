import type { X509Certificate } from 'node:crypto';
import type { TlsRole } from '../ports/tls.ts';
import { type CertificateChain, mayServeAs, tlsProblems } from '../ports/tls-certificates.ts';

/** Maximum number of intermediate certificates; OpenSSL allows 100. */
const pathLengthMax = 10;

/** Why a peer's certificate is invalid, if it is (RFC 5280 section 6, to the extent of OpenSSL's default checks). */
export function problemOf(
  chain: CertificateChain,
  against: { readonly authorities: readonly X509Certificate[]; readonly role: TlsRole; readonly wallTimeMs: number },
): string | undefined {
  const [certificate] = chain;
  const issuers = issuersOf(chain, against.authorities);
  const validUntilMs = certificate.validToDate.getTime();
  const validFromMs = certificate.validFromDate.getTime();
  if (issuers === undefined) return tlsProblems.foreign;
  if (validUntilMs < against.wallTimeMs) return tlsProblems.expired(validUntilMs);
  if (validFromMs > against.wallTimeMs) return tlsProblems.early(validFromMs);
  if (issuers.some(({ validToDate }) => validToDate.getTime() < against.wallTimeMs)) return tlsProblems.expiredIssuer;
  if (issuers.some(({ validFromDate }) => validFromDate.getTime() > against.wallTimeMs)) return tlsProblems.earlyIssuer;
  if (![certificate, ...issuers].every((each) => mayServeAs(each, against.role)))
    return tlsProblems.otherRole(against.role);
  return undefined;
}

/** The chain from a certificate to a CA, with the CA last. */
function issuersOf(
  [certificate, ...intermediates]: CertificateChain,
  authorities: readonly X509Certificate[],
): readonly X509Certificate[] | undefined {
  const issuers: X509Certificate[] = [];
  let last = certificate;
  while (issuers.length < pathLengthMax) {
    const issued = last;
    const ca = authorities.find((one) => (one.ca || one.raw.equals(issued.raw)) && hasIssued(one, issued));
    if (ca !== undefined) return [...issuers, ca];
    const issuer = intermediates.find((one) => one.ca && hasIssued(one, issued));
    if (issuer === undefined) return undefined;
    issuers.push(issuer);
    last = issuer;
  }
  return undefined;
}

function hasIssued(issuer: X509Certificate, certificate: X509Certificate): boolean {
  return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
}
