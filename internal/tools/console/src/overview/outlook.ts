import {
  type AskBroker,
  breaksConnections,
  counted,
  explainCertificate,
  explainRetentionRisk,
  explainUnchecked,
  explainUnusableCertificate,
  explainWrongClock,
  mergeOutlookReports,
  type Outlook,
  type OutlookMessage,
  readOutlookReport,
} from '@streambus/broker-api';
import { readMetadata } from '@streambus/client/admin';
import { fallbackTo } from '@streambus/runtime';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import type { Findings } from './findings.ts';

const shownGroups = 5;

/** Asks the running brokers about their groups and, if the user may describe the cluster, certificates and clocks. */
export async function readOutlook(cluster: ClusterClient, mayDescribeCluster: boolean): Promise<Outlook> {
  const { brokers } = await readMetadata(cluster, []);
  const reports = await Promise.all(
    Array.from(brokers.keys(), (broker) => {
      const ask: AskBroker = (api) => cluster.call({ broker }, api, {} as never).catch(fallbackTo(undefined));
      return readOutlookReport(broker, ask, { cluster: mayDescribeCluster, groups: true });
    }),
  );
  const outlook = mergeOutlookReports(reports);
  // The overview already says that such a user sees nothing of the brokers.
  return mayDescribeCluster
    ? outlook
    : { ...outlook, unchecked: { ...outlook.unchecked, certificates: [], clocks: [] } };
}

/** Only an expired certificate changes the status. */
export function assessOutlook(findings: Findings, outlook: Outlook): void {
  const { retentionRisks, expiringCertificates, unusableCertificates, wrongClocks } = outlook;
  for (const risk of retentionRisks.slice(0, shownGroups))
    findings.addRisk({ ...asFinding(explainRetentionRisk(risk)), section: 'groups' });
  if (retentionRisks.length > shownGroups) {
    findings.addRisk({
      summary: `${counted(retentionRisks.length - shownGroups, 'more warning')} about groups and retention`,
      remedy: 'This command lists all:',
      command: 'streambus cluster status --json',
      section: 'groups',
    });
  }
  for (const certificate of expiringCertificates) {
    const finding = asFinding(explainCertificate(certificate));
    if (breaksConnections(certificate)) findings.add('critical', finding);
    else findings.addRisk(finding);
  }
  for (const files of unusableCertificates) findings.addRisk(asFinding(explainUnusableCertificate(files)));
  for (const clock of wrongClocks) findings.addRisk(asFinding(explainWrongClock(clock)));
  for (const { subject, brokers, reason } of explainUnchecked(outlook))
    findings.addUnknown(capitalized(subject), `Not checked on ${brokers}. ${reason}`);
}

function asFinding({ summary, remedy }: OutlookMessage): OutlookMessage {
  return { summary: capitalized(summary), remedy };
}

function capitalized(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}`;
}
