/**
 * Protects what an operator has put into the directory from another CA. It is foreign unless it comes from the
 * directory's CA or from an earlier CA of `certs create`, whose certificates are renewed to replace that CA.
 */
import { X509Certificate } from 'node:crypto';
import type { CertificateAuthority } from '@streambus/certificates';
import { CliError } from '@streambus/cli';
import { type CertificateDirectory, type CertificateFile, fileNames } from './certificate-directory.ts';
import { intactCertificatesIn } from './holders.ts';
import { caName } from './issue.ts';

function isForeign(certificate: X509Certificate, ca: CertificateAuthority): boolean {
  const { publicKey } = new X509Certificate(ca.certificate);
  return !(
    certificate.issuer === `CN=${caName}` ||
    certificate.verify(publicKey) ||
    certificate.publicKey.equals(publicKey)
  );
}

/** @throws CliError if one of these brokers and clients has a foreign certificate */
export async function refuseForeign(
  directory: CertificateDirectory,
  names: readonly string[],
  ca: CertificateAuthority,
  advice: string,
): Promise<void> {
  const lines: string[] = [];
  for (const name of names) {
    const certificate = await directory.certificateOf(name);
    if (certificate === undefined || !isForeign(certificate, ca)) continue;
    const issuer = certificate.issuer.replaceAll('\n', ', ');
    lines.push(`the certificate of ${name} is from "${issuer}", not from the CA of ${directory.path}`);
  }
  if (lines.length > 0) throw new CliError('CLI_FAILED', [...lines, `nothing was changed; ${advice}`].join('\n'));
}

/** Adds the foreign CAs of the present truststores to the new ones. A truststore that has only such CAs stays as it is. */
export async function keepForeignCas(
  directory: CertificateDirectory,
  files: readonly CertificateFile[],
  ca: CertificateAuthority,
): Promise<readonly CertificateFile[]> {
  const kept: CertificateFile[] = [];
  for (const file of files) {
    const [holder = '', name] = file.path.split('/');
    const trusted = name === fileNames.ca ? intactCertificatesIn(await directory.truststoreOf(holder)) : [];
    const foreign = trusted.filter((each) => isForeign(each, ca));
    if (foreign.length === 0) kept.push(file);
    else if (foreign.length < trusted.length) kept.push({ ...file, content: file.content + foreign.join('') });
  }
  return kept;
}
