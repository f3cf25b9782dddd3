import { X509Certificate } from 'node:crypto';
import { type CertificateAuthority, createCa, type Validity } from '@streambus/certificates';
import { CliError } from '@streambus/cli';
import { type CertificateFile, holderFiles } from './certificate-directory.ts';
import type { Holder } from './holders.ts';

const dayMs = 24 * 60 * 60 * 1000;

/** Backdates certificates, so that machines with slow clocks accept them too. */
const clockSkewMs = 60 * 60 * 1000;

/** Replacing a CA touches every machine, so it is valid for longer than the certificates that it issues. */
export const caDays = 3650;

export const caName = 'StreamBus cluster';

export function createClusterCa(nowMs: number): CertificateAuthority {
  return createCa({ name: caName, validity: validFor(caDays, nowMs) });
}

export function issueFor(
  holders: readonly Holder[],
  ca: CertificateAuthority,
  days: number,
  nowMs: number,
): readonly CertificateFile[] {
  const validity = validFor(days, nowMs, endOf(ca, nowMs));
  return holders.flatMap(({ name, content }) => holderFiles(name, ca.issue({ ...content, validity })));
}

/** The validity of a new certificate. @param endMs - the expiry of its CA, which it must not outlast */
export function validFor(days: number, nowMs: number, endMs: number = Number.POSITIVE_INFINITY): Validity {
  return { notBefore: second(nowMs - clockSkewMs), notAfter: second(Math.min(nowMs + days * dayMs, endMs)) };
}

/** Returns the expiry time of a CA certificate. @throws CliError if it has expired */
export function endOf({ certificate }: CertificateAuthority, nowMs: number): number {
  const { validToDate } = new X509Certificate(certificate);
  if (validToDate.getTime() > nowMs) return validToDate.getTime();
  const message = `the certificate authority expired at ${validToDate.toISOString()}; renew it: streambus certs renew --authority`;
  throw new CliError('CLI_FAILED', message);
}

/** Days until a moment, rounded; negative after it. */
export function daysUntil(date: Date, nowMs: number): number {
  return Math.round((date.getTime() - nowMs) / dayMs);
}

/** Certificates have no milliseconds. */
function second(ms: number): Date {
  return new Date(Math.floor(ms / 1000) * 1000);
}
