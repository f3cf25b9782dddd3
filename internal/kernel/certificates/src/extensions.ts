import { createHash, type KeyObject } from 'node:crypto';
import { AsnConvert, OctetString } from '@peculiar/asn1-schema';
import {
  AuthorityKeyIdentifier,
  BasicConstraints,
  ExtendedKeyUsage,
  Extension,
  GeneralName,
  id_ce_authorityKeyIdentifier,
  id_ce_basicConstraints,
  id_ce_extKeyUsage,
  id_ce_keyUsage,
  id_ce_subjectAltName,
  id_ce_subjectKeyIdentifier,
  id_kp_clientAuth,
  id_kp_serverAuth,
  KeyIdentifier,
  KeyUsage,
  KeyUsageFlags,
  SubjectAlternativeName,
  SubjectKeyIdentifier,
} from '@peculiar/asn1-x509';

/** The side of a TLS connection on which a certificate may be used. */
export type CertificateRole = 'client' | 'server';

/** A host name never contains a colon or consists only of numbers. */
const ipAddress = /^([0-9.]+|[0-9a-f]*:[0-9a-f:.]+)$/i;

/** Allows a certificate to sign others. */
export function caExtensions(): readonly Extension[] {
  return [
    extension(id_ce_basicConstraints, new BasicConstraints({ cA: true }), { critical: true }),
    extension(id_ce_keyUsage, new KeyUsage(KeyUsageFlags.keyCertSign | KeyUsageFlags.cRLSign), { critical: true }),
  ];
}

/** The hosts and roles of a certificate for TLS. */
export function nodeExtensions(names: readonly string[], roles: readonly CertificateRole[]): readonly Extension[] {
  const usages = roles.map((role) => (role === 'client' ? id_kp_clientAuth : id_kp_serverAuth));
  return [
    extension(id_ce_keyUsage, new KeyUsage(KeyUsageFlags.digitalSignature), { critical: true }),
    extension(id_ce_extKeyUsage, new ExtendedKeyUsage(usages)),
    ...(names.length === 0
      ? []
      : [extension(id_ce_subjectAltName, new SubjectAlternativeName(names.map(toGeneralName)))]),
  ];
}

/** The identifiers by which clients find the certificate of the issuer. */
export function keyExtensions(publicKey: KeyObject, issuer: KeyIdentifier): readonly Extension[] {
  return [
    extension(id_ce_subjectKeyIdentifier, new SubjectKeyIdentifier(keyIdentifier(publicKey))),
    extension(id_ce_authorityKeyIdentifier, new AuthorityKeyIdentifier({ keyIdentifier: issuer })),
  ];
}

/** RFC 5280 section 4.2.1.2 allows any digest of the key. */
export function keyIdentifier(publicKey: KeyObject): KeyIdentifier {
  const digest = createHash('sha256').update(keyInfo(publicKey)).digest().subarray(0, 20);
  return new KeyIdentifier(Uint8Array.from(digest).buffer);
}

/** A public key as certificates contain it. */
export function keyInfo(publicKey: KeyObject): Buffer {
  return publicKey.export({ type: 'spki', format: 'der' });
}

function toGeneralName(name: string): GeneralName {
  if (name.includes('://')) return new GeneralName({ uniformResourceIdentifier: name });
  return new GeneralName(ipAddress.test(name) ? { iPAddress: name } : { dNSName: name });
}

function extension(extnID: string, value: object, { critical = false } = {}): Extension {
  return new Extension({ extnID, critical, extnValue: new OctetString(AsnConvert.serialize(value)) });
}
