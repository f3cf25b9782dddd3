import type { Api, ResponseOf } from '@streambus/kafka';
import { describeCertificates } from '../apis/describe-certificates.ts';
import { describeClocks } from '../apis/describe-clocks.ts';
import { describeRetentionRisks } from '../apis/describe-retention-risks.ts';

const certificateWarningMs = 30 * 24 * 60 * 60 * 1000;
/** Brokers follow the majority's clock beyond this difference. */
export const toleratedClockMs = 5000;

/** A group that is about to lose records of a topic, or has lost some. */
export interface RetentionRisk {
  readonly group: string;
  readonly topic: string;
  /** Null, like `setting`, if no further record is at risk. */
  readonly leftMs: number | null;
  readonly setting: string | null;
  readonly maxLostRecords: number;
}

/** A certificate that expires within 30 days, or has expired. */
export interface ExpiringCertificate {
  readonly brokers: readonly number[];
  readonly listeners: readonly string[];
  readonly isCa: boolean;
  /** An expired CA that is only trusted for clients, which may all have moved to another. */
  readonly mayBeUnused: boolean;
  readonly subject: string;
  readonly validUntilMs: number;
  /** Negative after the expiry. */
  readonly leftMs: number;
}

/** Files that a running broker has refused. It keeps the earlier certificate only until it stops. */
export interface UnusableCertificate {
  readonly broker: number;
  readonly listeners: readonly string[];
  readonly reason: string;
}

export interface WrongClock {
  readonly broker: number;
  /** Negative if it is behind. */
  readonly aheadMs: number;
}

/** What will cause harm unless an operator acts, as `cluster status`, `doctor` and the console show it. */
export interface Outlook {
  /** Losses first, then by the time left. */
  readonly retentionRisks: readonly RetentionRisk[];
  /** Whether groups or topics that the user may not describe were left out. */
  readonly hasHiddenGroups: boolean;
  /** By the time left. */
  readonly expiringCertificates: readonly ExpiringCertificate[];
  readonly unusableCertificates: readonly UnusableCertificate[];
  readonly wrongClocks: readonly WrongClock[];
  /** The brokers for which each part is missing or incomplete. */
  readonly unchecked: Readonly<Record<'retention' | 'certificates' | 'clocks', readonly number[]>>;
}

/** The responses of one broker. A part is missing if the broker did not respond. */
export interface OutlookReport {
  readonly broker: number;
  readonly retention?: ResponseOf<typeof describeRetentionRisks>;
  readonly certificates?: ResponseOf<typeof describeCertificates>['certificates'];
  readonly unusable?: ResponseOf<typeof describeCertificates>['unusable'];
  readonly clocks?: ResponseOf<typeof describeClocks>['clocks'];
}

/** Sends a request without fields to one broker. Resolves with undefined if there is no response. */
export type AskBroker = <A extends Api>(api: A) => Promise<ResponseOf<A> | undefined>;

/** @param parts - `cluster` needs the Describe permission on the cluster */
export async function readOutlookReport(
  broker: number,
  ask: AskBroker,
  parts: { readonly cluster: boolean; readonly groups: boolean },
): Promise<OutlookReport> {
  let report: OutlookReport = { broker };
  if (parts.cluster) {
    const described = await ask(describeCertificates);
    // An earlier version logs every request that it does not know, so it gets only one.
    if (described === undefined) return report;
    if (described.errorCode === 0)
      report = { ...report, certificates: described.certificates, unusable: described.unusable };
    const compared = await ask(describeClocks);
    if (compared?.errorCode === 0) report = { ...report, clocks: compared.clocks };
  }
  const retention = parts.groups ? await ask(describeRetentionRisks) : undefined;
  return retention === undefined ? report : { ...report, retention };
}

export function mergeOutlookReports(given: readonly OutlookReport[]): Outlook {
  const reports = given.toSorted((one, other) => one.broker - other.broker);
  const clocks = mergeClocks(reports);
  const brokersWhere = (isUnchecked: (report: OutlookReport) => boolean): readonly number[] =>
    reports.filter(isUnchecked).map(({ broker }) => broker);
  return {
    retentionRisks: mergeRetentionRisks(reports.flatMap(({ retention }) => retention?.risks ?? [])),
    hasHiddenGroups: reports.some(({ retention }) => retention?.hasHidden === true),
    expiringCertificates: mergeCertificates(reports),
    unusableCertificates: reports.flatMap(({ broker, unusable = [] }) =>
      Array.from(
        Map.groupBy(unusable, ({ reason }) => reason),
        ([reason, same]) => ({ broker, listeners: same.map(({ listener }) => listener).sort(), reason }),
      ),
    ),
    wrongClocks: Array.from(clocks, ([broker, aheadMs]) => ({ broker, aheadMs }))
      .filter(({ aheadMs }) => Math.abs(aheadMs) > toleratedClockMs)
      .sort((one, other) => one.broker - other.broker),
    unchecked: {
      retention: brokersWhere(({ retention }) => retention?.isComplete !== true),
      certificates: brokersWhere(({ certificates }) => certificates === undefined),
      clocks: brokersWhere(({ broker }) => !clocks.has(broker)),
    },
  };
}

/** Combines the entries of each group and topic, such as those of its partitions. */
export function mergeRetentionRisks(
  entries: ResponseOf<typeof describeRetentionRisks>['risks'],
): readonly RetentionRisk[] {
  const merged = new Map<string, RetentionRisk>();
  for (const { group, topic, leftMs, setting, maxLostRecords } of entries) {
    const key = `${topic}/${group}`;
    const known = merged.get(key) ?? { group, topic, leftMs: null, setting: null, maxLostRecords: 0 };
    const isSooner = leftMs >= 0 && (known.leftMs === null || leftMs < known.leftMs);
    merged.set(key, {
      ...known,
      ...(isSooner && { leftMs, setting }),
      maxLostRecords: known.maxLostRecords + maxLostRecords,
    });
  }
  const urgencyOf = ({ maxLostRecords, leftMs }: RetentionRisk): number => (maxLostRecords > 0 ? -1 : (leftMs ?? 0));
  return [...merged.values()].sort((one, other) => urgencyOf(one) - urgencyOf(other));
}

/** Listeners usually share a certificate, and brokers a CA. Each appears once. */
function mergeCertificates(reports: readonly OutlookReport[]): readonly ExpiringCertificate[] {
  const merged = new Map<string, ExpiringCertificate>();
  for (const { broker, certificates = [] } of reports) {
    for (const { listener, ...certificate } of certificates) {
      if (certificate.leftMs > certificateWarningMs) continue;
      const key = `${certificate.isCa}/${certificate.mayBeUnused}/${certificate.validUntilMs}/${certificate.subject}`;
      const { brokers = [], listeners = [] } = merged.get(key) ?? {};
      merged.set(key, {
        brokers: [...new Set([...brokers, broker])],
        listeners: [...new Set([...listeners, listener])].sort(),
        ...certificate,
      });
    }
  }
  return [...merged.values()].sort((one, other) => one.leftMs - other.leftMs);
}

/** A broker notices a change of its own clock first. The others speak for one that does not respond. */
function mergeClocks(reports: readonly OutlookReport[]): ReadonlyMap<number, number> {
  const merged = new Map<number, number>();
  for (const { broker, clocks = [] } of reports) {
    for (const { brokerId, aheadMs } of clocks) {
      if (brokerId === broker || !merged.has(brokerId)) merged.set(brokerId, aheadMs);
    }
  }
  // An empty response means that no majority agrees, and the others' comparison may be from before its restart.
  for (const { broker, clocks } of reports)
    if (clocks?.length === 0 && Math.abs(merged.get(broker) ?? 0) <= toleratedClockMs) merged.delete(broker);
  return merged;
}
