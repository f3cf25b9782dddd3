import { X509Certificate } from 'node:crypto';

/** The details of a certificate that operators need. */
export interface CertificateFacts {
  /** Such as `CN=broker-1`. */
  readonly subject: string;
  /** Unix time in milliseconds. */
  readonly validUntilMs: number;
}

/** Describes the first certificate of a PEM text. */
export function describeCertificate(pem: string): CertificateFacts {
  const { subject, validToDate } = new X509Certificate(pem);
  return { subject: subject.replaceAll('\n', ','), validUntilMs: validToDate.getTime() };
}
