import {
  breaksConnections,
  explainCertificate,
  explainUnchecked,
  explainUnusableCertificate,
  explainWrongClock,
} from '@streambus/broker-api';
import {
  type CliContext,
  createTransport,
  describeCluster,
  isCausedByExpiry,
  readConnection,
  readOutlook,
} from '@streambus/cli';
import { rethrowProgrammingError, toError } from '@streambus/runtime';
import { type Finding, problem, warning } from './finding.ts';

/** Checks the certificates that the brokers of a cluster use, and their clocks. */
export async function checkBrokers(
  options: Readonly<Record<string, unknown>> & { readonly bootstrap: string },
  context: CliContext,
): Promise<readonly Finding[]> {
  try {
    const connection = await readConnection(options, context);
    const { brokers } = await describeCluster(createTransport(connection, 'the brokers were not checked'));
    const outlook = await readOutlook(connection, brokers, { groups: false });
    const certificates = outlook.expiringCertificates.map((certificate) => {
      const { summary, remedy } = explainCertificate(certificate);
      return (breaksConnections(certificate) ? problem : warning)('certificates', summary, remedy);
    });
    const unusable = outlook.unusableCertificates
      .map(explainUnusableCertificate)
      .map(({ summary, remedy }) => warning('certificates', summary, remedy));
    const clocks = outlook.wrongClocks
      .map(explainWrongClock)
      .map(({ summary, remedy }) => warning('clock', summary, remedy));
    const skipped = explainUnchecked(outlook)
      .filter(({ part }) => part !== 'retention')
      .map(({ part, brokers: names, reason }): Finding => {
        const message = `not checked on ${names}. ${reason}`;
        return { check: part === 'clocks' ? 'clock' : part, status: 'skipped', message };
      });
    return [...certificates, ...unusable, ...clocks, ...skipped];
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    const status = isCausedByExpiry(thrown) ? 'problem' : 'skipped';
    return [{ check: 'certificates', status, message: toError(thrown).message }];
  }
}
