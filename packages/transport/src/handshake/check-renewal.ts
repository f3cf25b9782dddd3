import { X509Certificate } from 'node:crypto';
import type { TlsCredentials } from '@streambus/runtime';

const keyUsageId = '551d0f';
const digitalSignatureBit = 0x80;

/** The extensions that may be critical, as in OpenSSL's `X509_supported_extension`: their OIDs in hexadecimal DER. */
const knownExtension =
  /^(?:551d(?:0f|11|13|1e|1f|20|21|24|25|36)|2b0601050507(?:0107|0108|010e|300105)|6086480186f8420101)$/;

/**
 * Why peers would reject the next credentials. Open connections stay, so that would only show at the next handshake,
 * possibly weeks later. The node's own CAs stand in for those of its peers, unless it does not trust itself even now.
 */
export function problemOfRenewal(present: TlsCredentials, next: TlsCredentials): string | undefined {
  const chain = certificatesIn(next.certificate);
  const authorities = certificatesIn(present.authorities);
  const trustsItself = isIssuedBy(certificatesIn(present.certificate), authorities);
  if (trustsItself && !isIssuedBy(chain, [...authorities, ...certificatesIn(next.authorities)])) {
    return 'was not issued by a CA in authorities; add its CA to authorities on every node first, and append any intermediate certificates to it';
  }
  for (const { id, isCritical, value } of chain[0] === undefined ? [] : extensionsOf(chain[0])) {
    if (isCritical && !knownExtension.test(id)) return 'has a critical extension that TLS does not know';
    // RFC 8446 section 4.4.2.2. The first byte of a bit string counts its unused bits.
    if (id === keyUsageId && ((elementsOf(value)[0]?.content[1] ?? 0) & digitalSignatureBit) === 0) {
      return 'needs the key usage digitalSignature';
    }
  }
  return undefined;
}

function certificatesIn(pem: string): X509Certificate[] {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? [];
  return blocks.map((block) => new X509Certificate(block));
}

/** Whether the first certificate leads to one of the CAs, through any of the others. */
function isIssuedBy([first, ...others]: readonly X509Certificate[], authorities: readonly X509Certificate[]): boolean {
  if (first === undefined) return false;
  const hasIssued = (issuer: X509Certificate): boolean => first.checkIssued(issuer) && first.verify(issuer.publicKey);
  if (authorities.some((ca) => ca.raw.equals(first.raw) || hasIssued(ca))) return true;
  return others.some(
    (issuer) =>
      issuer.ca &&
      hasIssued(issuer) &&
      isIssuedBy([issuer, ...others.filter((other) => other !== issuer)], authorities),
  );
}

/** Node does not expose them. See RFC 5280 section 4.1. */
function extensionsOf({ raw }: X509Certificate): { id: string; isCritical: boolean; value: Buffer }[] {
  const inFirst = (bytes: Buffer | undefined): DerElement[] => elementsOf(elementsOf(bytes)[0]?.content);
  const fields = inFirst(elementsOf(raw)[0]?.content);
  return inFirst(fields.find(({ tag }) => tag === 0xa3)?.content).flatMap(({ content }) => {
    const [id, second, third] = elementsOf(content);
    if (id === undefined || second === undefined) return [];
    const isCritical = third !== undefined && second.content[0] !== 0;
    return [{ id: id.content.toString('hex'), isCritical, value: (third ?? second).content }];
  });
}

interface DerElement {
  readonly tag: number;
  readonly content: Buffer;
}

function elementsOf(bytes: Buffer = Buffer.alloc(0)): DerElement[] {
  const elements: DerElement[] = [];
  for (let at = 0; at + 2 <= bytes.length;) {
    const [tag = 0, first = 0] = bytes.subarray(at, at + 2);
    const start = at + 2 + (first < 0x80 ? 0 : first - 0x80);
    const length = first < 0x80 ? first : bytes.subarray(at + 2, start).reduce((total, byte) => total * 256 + byte, 0);
    at = start + length;
    elements.push({ tag, content: bytes.subarray(start, at) });
  }
  return elements;
}
