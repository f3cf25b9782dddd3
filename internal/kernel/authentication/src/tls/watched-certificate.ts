import {
  type CertificateFacts,
  describeCertificate,
  findExpiringAuthority,
  findLapsedAuthorities,
  type StoredCredentials,
  watchCredentials,
} from '@streambus/certificates';
import {
  assert,
  type Clock,
  type Closers,
  type Logger,
  longPeriodClock,
  readWholeFile,
  type Timer,
} from '@streambus/runtime';
import { type BrokerPorts, type ListenerTls, storesOf } from '@streambus/settings';

const dayMs = 24 * 60 * 60 * 1000;
const warnBeforeMs = 30 * dayMs;

/** Ports for the certificates of listeners. */
export interface CertificatePorts extends Pick<BrokerPorts, 'clock' | 'disk' | 'files' | 'logger'> {
  /** Records the expiry of the certificate that a listener uses, and how to find that of its CAs. */
  readonly meters: {
    use(
      listener: string,
      certificate: CertificateFacts,
      firstCa: () => CertificateFacts | undefined,
      lapsedCas: () => readonly CertificateFacts[],
      problem: () => string | undefined,
    ): void;
  };
}

/**
 * Reads the certificate of a listener, with its key and trusted CAs, and reloads them when their files change. Warns
 * before it expires.
 *
 * @param listener - its name, for the log and the metrics
 * @param onRenewed - uses other credentials; throws an error if it cannot
 * @throws CredentialsError when they cannot be used now
 */
export async function watchCertificate(
  listener: string,
  tls: Pick<ListenerTls, 'config' | 'keyOf'> & Partial<Pick<ListenerTls, 'clientAuth'>>,
  ports: CertificatePorts,
  closers: Closers,
  onRenewed: (credentials: StoredCredentials) => void,
): Promise<StoredCredentials> {
  const { clock, disk, files = disk, meters } = ports;
  const { keyStore, trustStore } = storesOf(tls);
  assert(keyStore !== undefined, 'a listener with TLS has a certificate');
  const logger = ports.logger.child({ listener });
  let authority: CertificateFacts | undefined;
  let lapsed: readonly CertificateFacts[] = [];
  const noteAuthorities = (credentials: StoredCredentials): void => {
    const nowMs = clock.wallTimeMs();
    authority = findExpiringAuthority(credentials, nowMs);
    if ((tls.clientAuth ?? 'none') !== 'none') lapsed = findLapsedAuthorities(credentials, nowMs);
  };
  const currentAuthority = (): CertificateFacts | undefined => {
    // After its expiry, a CA may no longer count.
    if (authority !== undefined && authority.validUntilMs <= clock.wallTimeMs()) noteAuthorities(watch.current);
    return authority;
  };
  // The warning lasts as long after the expiry as before it, because large truststores always have old CAs.
  const recentlyLapsed = () => lapsed.filter(({ validUntilMs }) => clock.wallTimeMs() - validUntilMs < warnBeforeMs);
  const note = (credentials: StoredCredentials): CertificateFacts => {
    const noted = describeCertificate(credentials.certificate);
    noteAuthorities(credentials);
    meters.use(listener, noted, currentAuthority, recentlyLapsed, () => watch.problem);
    return noted;
  };
  const watch = await watchCredentials(
    { keyStore, trustStore },
    {
      clock,
      readFile: (path) => readWholeFile(files, path),
      onRenewed(credentials) {
        onRenewed(credentials);
        facts = note(credentials);
        const validUntil = new Date(facts.validUntilMs).toISOString();
        logger.info({ subject: facts.subject, validUntil }, 'new connections get the new certificate');
      },
      onBroken: ({ message }) =>
        logger.warn({ reason: message }, 'the new certificate cannot be used; the previous one stays in use'),
    },
  );
  let facts = note(watch.current);
  closers.add(() => watch.close());
  closers.add(warnBeforeExpiry('the certificate', listener, () => facts, { clock, logger }));
  closers.add(warnBeforeExpiry('a CA', listener, currentAuthority, { clock, logger }));
  return watch.current;
}

/** Warns once a day about a certificate that expires within 30 days. @returns a function that stops the warnings */
function warnBeforeExpiry(
  which: 'the certificate' | 'a CA',
  listener: string,
  current: () => CertificateFacts | undefined,
  { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
): () => void {
  let timer: Timer | undefined;
  const look = (): void => {
    timer = longPeriodClock(clock).setTimer(dayMs, look);
    const facts = current();
    if (facts === undefined) return;
    const { subject, validUntilMs } = facts;
    const leftMs = validUntilMs - clock.wallTimeMs();
    if (leftMs > warnBeforeMs) return;
    const fields = { listener, subject, validUntil: new Date(validUntilMs).toISOString() };
    if (leftMs > 0)
      logger.warn(
        fields,
        `${which} of listener ${listener} expires in ${Math.floor(leftMs / dayMs)} days; replace its file`,
      );
    else logger.error(fields, `${which} of listener ${listener} has expired, and clients refuse it; replace its file`);
  };
  look();
  return () => timer?.cancel();
}
