import { createPrivateKey, type X509Certificate } from 'node:crypto';
import {
  certificatesIn,
  findExpiringAuthority,
  findLapsedAuthorities,
  loadCredentials,
  type StoredCredentials,
} from '@streambus/certificates';
import { certificateNames } from '@streambus/cluster';
import { type Clock, type Disk, manualPage, readWholeFile, type TlsCredentials, toError } from '@streambus/runtime';
import { createNodeTls } from '@streambus/runtime/node';
import {
  type BrokerConfig,
  clientListenersOf,
  type ListenerTls,
  peerAdvertiseOf,
  peerListenOf,
  storesOf,
  tlsOfAdmin,
  tlsOfListener,
  tlsWithPeers,
} from '@streambus/settings';
import { type Finding, ok, problem, warning } from './finding.ts';
import { tryHandshake } from './try-handshake.ts';

const dayMs = 24 * 60 * 60 * 1000;
const warnBeforeMs = 30 * dayMs;
/** Every broker and client has to get a new CA, which takes longer. */
const authorityWarnBeforeMs = 60 * dayMs;
const check = 'certificates';
/** The extended key usage `serverAuth` (RFC 5280 section 4.2.1.12). */
const serverAuth = '1.3.6.1.5.5.7.3.1';

interface Place {
  /** Such as `listener OUTSIDE`. */
  readonly name: string;
  readonly tls: Pick<ListenerTls, 'config' | 'keyOf'>;
  /** The host by which others connect. */
  readonly host: string | undefined;
  readonly verifiesClients?: boolean;
  /** Other brokers verify the certificate, usually with the same truststore. */
  readonly isPeer?: boolean;
}

/** Checks the certificate of each listener with TLS. */
export async function checkCertificates(
  config: BrokerConfig,
  { disk, clock }: { readonly disk: Disk; readonly clock: Clock },
): Promise<readonly Finding[]> {
  const places = placesOf(config);
  const findings = await Promise.all(
    places.map(async (place): Promise<readonly Finding[]> => {
      const { keyStore, trustStore } = storesOf(place.tls);
      if (keyStore === undefined) return [];
      try {
        const credentials = await loadCredentials({ keyStore, trustStore }, (path) => readWholeFile(disk, path));
        const nowMs = clock.wallTimeMs();
        return [
          ...checkCredentials(place, credentials, nowMs),
          ...(place.isPeer ? await checkPeer(place, credentials, config) : checkServerRole(place, credentials)),
          ...checkAuthority(place, credentials, nowMs),
          ...checkLapsedAuthorities(place, credentials, nowMs),
        ];
      } catch (thrown) {
        return [problem(check, `${place.name}: ${toError(thrown).message}`, `see ${manualPage('reference/security')}`)];
      }
    }),
  );
  return findings.flat();
}

function placesOf(config: BrokerConfig): readonly Place[] {
  const place = (name: string, tls: Place['tls'] | undefined, host: string | undefined): readonly Place[] =>
    tls === undefined ? [] : [{ name, tls, host }];
  return [
    ...clientListenersOf(config).flatMap((listener) => {
      const tls = tlsOfListener(config, listener);
      const verifiesClients = tls?.clientAuth !== 'none';
      return place(`listener ${listener.name}`, tls, listener.advertise?.host).map((each) => ({
        ...each,
        verifiesClients,
      }));
    }),
    ...place('peer.listen', tlsWithPeers(config), peerAdvertiseOf(config)?.host).map((each) => ({
      ...each,
      isPeer: true,
    })),
    ...place('admin.listen', tlsOfAdmin(config), undefined),
  ];
}

function checkCredentials({ name, host }: Place, credentials: StoredCredentials, nowMs: number): readonly Finding[] {
  const [own, ...issuers] = certificatesIn(credentials.certificate);
  if (own === undefined) return [];
  const renew = 'renew it ("streambus certs renew" for those of "streambus certs")';
  const until = own.validToDate.toISOString().slice(0, 10);
  const findings: Finding[] = [];
  const add = (finding: Finding): void => void findings.push(finding);
  if (!own.checkPrivateKey(createPrivateKey(credentials.privateKey))) {
    add(
      problem(check, `${name}: the key does not belong to the certificate`, 'use the key with which it was requested'),
    );
  }
  if (own.validToDate.getTime() < nowMs) {
    add(problem(check, `${name}: the certificate has expired on ${until}`, renew));
  } else if (own.validToDate.getTime() < nowMs + warnBeforeMs) {
    add(warning(check, `${name}: the certificate expires on ${until}`, renew));
  }
  if (own.validFromDate.getTime() > nowMs) {
    const from = own.validFromDate.toISOString();
    add(problem(check, `${name}: the certificate is valid from ${from} on`, 'check the clock of this machine'));
  }
  if (host !== undefined && own.checkHost(host) === undefined && own.checkIP(host) === undefined) {
    const text = `${name}: the certificate is not for ${host}, the address that is advertised`;
    add(problem(check, text, `create one with the subject alternative name ${host}, or advertise another name`));
  }
  if (!isComplete([own, ...issuers], certificatesIn(credentials.authorities ?? ''))) {
    const text = `${name}: the certificate is issued by "${(issuers.at(-1) ?? own).issuer.replaceAll('\n', ', ')}", whose certificate is missing`;
    const advice =
      'append the intermediate certificates to the file: clients may know the root only. If it has them all, add that CA to the truststore';
    add(warning(check, text, advice));
  }
  return findings.length > 0 ? findings : [ok(check, `${name}: valid until ${until}`)];
}

function checkServerRole({ name }: Place, { certificate }: StoredCredentials): readonly Finding[] {
  const usages: readonly string[] | undefined = certificatesIn(certificate)[0]?.keyUsage;
  if (usages === undefined || usages.includes(serverAuth)) return [];
  const text = `${name}: clients that verify this certificate refuse it, because it is not for server authentication`;
  return [warning(check, text, 'request one with the extended key usage serverAuth')];
}

/** Finds what stops the broker at its start, or makes other brokers refuse it. Validity has its own findings. */
async function checkPeer(
  { name }: Place,
  { authorities, ...own }: StoredCredentials,
  config: BrokerConfig,
): Promise<readonly Finding[]> {
  if (authorities === undefined) return [];
  const credentials = { ...own, authorities };
  const isListening = peerListenOf(config) !== undefined;
  const flaws = findStartFlaws(credentials, config.nodeId);
  if (isListening && flaws.length > 0)
    return flaws.map(([flaw, advice]) => problem(check, `${name}: the broker cannot start: ${flaw}`, advice));
  // The handshake finds what only OpenSSL knows, such as name constraints.
  const code = await tryHandshake(credentials);
  if (code === undefined || code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID') return [];
  const text = `${name}: brokers with this truststore refuse this certificate (${code})`;
  const advice = `the truststore needs a valid CA of its chain, which allows its names, and both client and server authentication; see ${manualPage('reference/security')}`;
  // A broker that does not trust its own CA may still be trusted by the others.
  const isCertain = isComplete(certificatesIn(own.certificate), certificatesIn(authorities));
  const hasPeers = config.join !== undefined || (config.peers?.length ?? 0) > 1;
  return [(isCertain && hasPeers ? problem : warning)(check, text, advice)];
}

/** What the transport demands of its own certificate, each with a remedy. */
function findStartFlaws(credentials: TlsCredentials, nodeId: number): readonly (readonly [string, string])[] {
  const { names, roles } = createNodeTls().checkCredentials(credentials);
  const allowed = certificateNames(nodeId);
  const flaws: [string, string][] = [];
  if (!allowed.some((each) => names.includes(each))) {
    flaws.push([
      `its certificate lacks the name of this broker; it has: ${names.join(', ') || 'none'}`,
      `request one with the subject alternative name ${allowed.join(' or ')}`,
    ]);
  }
  if (roles.length < 2) {
    flaws.push([
      `its certificate has to serve as client and as server, but its extended key usage allows: ${roles.join() || 'neither'}`,
      'request one with both serverAuth and clientAuth',
    ]);
  }
  return flaws;
}

function checkAuthority({ name }: Place, credentials: StoredCredentials, nowMs: number): readonly Finding[] {
  const authority = findExpiringAuthority(credentials, nowMs);
  if (authority === undefined) return [];
  const { subject, validUntilMs } = authority;
  const describe = (state: string): string =>
    `${name}: the CA "${subject}" ${state} ${new Date(validUntilMs).toISOString().slice(0, 10)}`;
  const replace = `renew it ("streambus certs renew --authority") or replace it; see ${manualPage('reference/security')}`;
  if (validUntilMs < nowMs) return [problem(check, describe('has expired on'), replace)];
  if (validUntilMs < nowMs + authorityWarnBeforeMs) return [warning(check, describe('expires on'), replace)];
  return [ok(check, describe('is valid until'))];
}

function checkLapsedAuthorities(
  { name, verifiesClients }: Place,
  credentials: StoredCredentials,
  nowMs: number,
): readonly Finding[] {
  if (verifiesClients !== true) return [];
  return findLapsedAuthorities(credentials, nowMs)
    .filter(({ validUntilMs }) => nowMs - validUntilMs < warnBeforeMs)
    .map(({ subject, validUntilMs }) => {
      const text = `${name}: the CA "${subject}" has expired on ${new Date(validUntilMs).toISOString().slice(0, 10)}, so clients with its certificates are refused`;
      return warning(check, text, 'renew it, or remove it from the truststore if no client uses it');
    });
}

/** Whether each certificate is issued by the next, and one of them by a trusted CA, which need not be a root. */
function isComplete(chain: readonly X509Certificate[], authorities: readonly X509Certificate[]): boolean {
  const isLinked = chain.every((each, index) => {
    const issuer = chain[index + 1];
    return issuer === undefined || each.checkIssued(issuer);
  });
  const isTrusted = (issued: X509Certificate): boolean =>
    authorities.some((each) => issued.checkIssued(each) && issued.verify(each.publicKey));
  // Without a trust store, the last issuer cannot be verified.
  return isLinked && (authorities.length === 0 || chain.some(isTrusted));
}
