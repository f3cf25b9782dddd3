import {
  type AskBroker,
  explainCertificate,
  explainRetentionRisk,
  explainUnchecked,
  explainUnusableCertificate,
  explainWrongClock,
  hasExpired,
  mergeOutlookReports,
  type Outlook,
  type OutlookMessage,
  type OutlookReport,
  readOutlookReport,
} from '@streambus/broker-api';
import { fallbackTo, manualPage, type WarningCode } from '@streambus/runtime';
import { formatStatusWarning } from '../output/status-warning.ts';
import { toDialAddress } from './broker-problems.ts';
import { brokerTimeoutOf, fencedTimeoutOf } from './broker-timeout.ts';
import type { ClientConnection } from './client-connection.ts';
import type { BrokerDescription } from './described-cluster.ts';
import { contactAddress } from './first-contact.ts';

/** Longer than a broker waits for the leaders of partitions. */
const requestTimeoutMs = 5000;
const shownGroups = 20;

/**
 * Asks every broker about its certificates, its clock and its groups.
 *
 * @param parts - without `groups`, retention is reported as unchecked
 */
export async function readOutlook(
  connection: ClientConnection,
  brokers: readonly Pick<BrokerDescription, 'id' | 'status' | 'address'>[],
  parts: { readonly groups: boolean },
): Promise<Outlook> {
  const reports = brokers.map(async ({ id, status, address }): Promise<readonly OutlookReport[]> => {
    if (status === 'active' || status === 'draining')
      return [await readReport(connection, { id, address }, { ...parts, timeoutMs: brokerTimeoutOf(connection) })];
    if (status !== 'fenced') return [];
    // A fenced broker is usually down, but it may be running with an expired certificate for its peers.
    const limits = { groups: false, timeoutMs: fencedTimeoutOf(connection) };
    const { certificates, unusable = [] } = await readReport(connection, { id, address }, limits);
    return certificates === undefined
      ? []
      : [{ broker: id, certificates, unusable, retention: { isComplete: true, hasHidden: false, risks: [] } }];
  });
  return mergeOutlookReports((await Promise.all(reports)).flat());
}

async function readReport(
  given: ClientConnection,
  { id, address }: Pick<BrokerDescription, 'id' | 'address'>,
  { groups, timeoutMs }: { readonly groups: boolean; readonly timeoutMs: number },
): Promise<OutlookReport> {
  const requestTimeout = Math.max(requestTimeoutMs, 2 * timeoutMs);
  const timeouts = { connectTimeout: timeoutMs, contactTimeout: timeoutMs, requestTimeout };
  const connection = { ...given, ...timeouts, onUnconfirmed: undefined };
  const contact = await contactAddress(toDialAddress(address), connection).catch(fallbackTo(undefined));
  if (contact === undefined) return { broker: id };
  const ask: AskBroker = (api) => contact.broker.call(api, {} as never, { version: 0 }).catch(fallbackTo(undefined));
  try {
    return await readOutlookReport(id, ask, { cluster: true, groups });
  } finally {
    contact.broker.close();
  }
}

export function formatOutlook(outlook: Outlook): string {
  const { retentionRisks, expiringCertificates, unusableCertificates, wrongClocks } = outlook;
  const risks = retentionRisks.slice(0, shownGroups).map((risk) => {
    const code: WarningCode = risk.maxLostRecords > 0 ? 'SB_GROUP_LOST_RECORDS' : 'SB_GROUP_NEAR_RETENTION';
    return { ...explainRetentionRisk(risk), code };
  });
  const certificates = expiringCertificates.map((certificate) => {
    const code: WarningCode = hasExpired(certificate) ? 'SB_CERTIFICATE_EXPIRED' : 'SB_CERTIFICATE_EXPIRES';
    return { ...explainCertificate(certificate), code };
  });
  const hidden = retentionRisks.length - risks.length;
  return [
    formatWarnings(risks),
    hidden > 0 ? `and ${hidden} more, which --json lists\n` : '',
    risks.length > 0 ? `See ${manualPage('guides/monitoring')}\n` : '',
    outlook.hasHiddenGroups ? 'not checked: the retention of groups and topics that this user may not describe\n' : '',
    formatWarnings(certificates),
    formatWarnings(
      unusableCertificates.map((each) => ({ ...explainUnusableCertificate(each), code: 'SB_CERTIFICATE_UNUSABLE' })),
    ),
    formatWarnings(wrongClocks.map((clock) => ({ ...explainWrongClock(clock), code: 'SB_CLOCK_WRONG' }))),
    ...explainUnchecked(outlook).map(
      ({ subject, brokers, reason }) => `not checked on ${brokers}: ${subject}. ${reason}\n`,
    ),
  ].join('');
}

/** Warnings with the same remedy share it. */
function formatWarnings(warnings: readonly (OutlookMessage & { readonly code: WarningCode })[]): string {
  const byRemedy = Map.groupBy(warnings, ({ remedy }) => remedy);
  const blocks = Array.from(byRemedy, ([remedy, same]) => {
    return `${same.map(({ summary, code }) => formatStatusWarning(summary, code)).join('')}${remedy}\n`;
  });
  return blocks.join('');
}
