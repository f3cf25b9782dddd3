import { declareMetric, type MetricFamily, secondsPerMs } from '@streambus/runtime';

interface Validity {
  readonly subject: string;
  readonly validUntilMs: number;
}

export interface UsedCertificate extends Validity {
  readonly listener: string;
  readonly isCa: boolean;
  /** An expired CA that is only trusted for clients. The broker cannot tell whether any still depends on it. */
  readonly mayBeUnused: boolean;
}

/** The expiry of the certificates in use. */
export interface CertificateMeters {
  /**
   * @param listener - such as `peer`
   * @param firstCa - returns the listener's CA that expires first
   * @param lapsedCas - returns its expired CAs for clients; called after `firstCa`, which notices an expiry
   * @param problem - returns why its files cannot be used
   */
  use(
    listener: string,
    certificate: Validity,
    firstCa: () => Validity | undefined,
    lapsedCas?: () => readonly Validity[],
    problem?: () => string | undefined,
  ): void;
  list(): readonly UsedCertificate[];
  readonly problems: ReadonlyMap<string, () => string | undefined>;
  readonly families: readonly MetricFamily[];
}

export function createCertificateMeters(): CertificateMeters {
  const listeners = new Map<string, () => readonly UsedCertificate[]>();
  const problems = new Map<string, () => string | undefined>();
  const list = (): readonly UsedCertificate[] => [...listeners.values()].flatMap((read) => read());
  const samples = (ofCas: boolean) =>
    Array.from(
      Map.groupBy(
        list().filter(({ isCa }) => isCa === ofCas),
        ({ listener }) => listener,
      ),
      ([listener, all]) => ({
        labels: [listener],
        value: Math.min(...all.map((each) => each.validUntilMs)) * secondsPerMs,
      }),
    );
  return {
    use(listener, certificate, firstCa, lapsedCas = () => [], problem = () => undefined) {
      problems.set(listener, problem);
      const own = { listener, isCa: false, mayBeUnused: false, ...certificate };
      listeners.set(listener, () => {
        const ca = firstCa();
        const lapsed = lapsedCas().map((each) => ({ ...own, isCa: true, mayBeUnused: true, ...each }));
        return ca === undefined ? [own, ...lapsed] : [own, { ...own, isCa: true, ...ca }, ...lapsed];
      });
    },
    list,
    problems,
    families: [
      declareMetric({
        type: 'gauge',
        name: 'streambus_certificate_expiry_timestamp_seconds',
        help: 'When the certificate of a listener expires, as Unix time in seconds.',
        labels: ['listener'],
        source: () => samples(false),
      }),
      declareMetric({
        type: 'gauge',
        name: 'streambus_ca_expiry_timestamp_seconds',
        help: 'When the first of the intermediate and trusted CAs of a listener expires, as Unix time in seconds.',
        labels: ['listener'],
        source: () => samples(true),
      }),
    ],
  };
}
