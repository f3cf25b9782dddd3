import type { ExpiringCertificate, Outlook, RetentionRisk, UnusableCertificate, WrongClock } from './outlook.ts';

/** A warning for people. The summary begins in lower case, and the remedy consists of sentences. */
export interface OutlookMessage {
  readonly summary: string;
  readonly remedy: string;
}

const units = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
] as const;

/** `1 partition`, `2,000 partitions`. */
export function counted(count: number, noun: string): string {
  return `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;
}

function named(noun: string, names: readonly (number | string)[]): string {
  return `${noun}${names.length === 1 ? '' : 's'} ${names.join(', ')}`;
}

/** Rounds down, in a unit that fits at least twice: `3 days`, `47 hours`. */
function roughly(durationMs: number): string {
  const [unit, unitMs] = units.find(([, ms]) => durationMs >= 2 * ms) ?? ['second', 1000];
  return counted(Math.floor(durationMs / unitMs), unit);
}

export function explainRetentionRisk({ group, topic, leftMs, setting, maxLostRecords }: RetentionRisk): OutlookMessage {
  const estimated = setting === 'retention.bytes' ? 'about ' : '';
  const when = leftMs === null || leftMs < 1000 ? 'at any moment' : `in ${estimated}${roughly(leftMs)}`;
  if (maxLostRecords === 0) {
    return {
      summary: `group ${group} has not finished records of topic ${topic} that ${setting} deletes ${when}`,
      remedy:
        'Start its consumers, or fix the record at which they are stuck. Raise the retention of the topic to gain time. Delete a group that is no longer used.',
    };
  }
  const further = leftMs === null ? '' : `, and ${setting} deletes more ${when}`;
  return {
    summary: `group ${group} has lost up to ${counted(maxLostRecords, 'record')} of topic ${topic}, deleted before it finished them${further}`,
    remedy:
      'Its consumers fail or skip the gap when they next start; "streambus groups reset" moves the group past it. Delete a group that is no longer used.',
  };
}

export function hasExpired({ leftMs }: Pick<ExpiringCertificate, 'leftMs'>): boolean {
  return leftMs < 0;
}

/** Whether new connections are certain to fail, which makes a check fail. */
export function breaksConnections(certificate: ExpiringCertificate): boolean {
  return hasExpired(certificate) && !certificate.mayBeUnused;
}

export function explainCertificate(certificate: ExpiringCertificate): OutlookMessage {
  const { brokers, listeners, isCa, mayBeUnused, subject, validUntilMs, leftMs } = certificate;
  const time = `${new Date(validUntilMs).toISOString().slice(0, 19)}Z`;
  const state = hasExpired(certificate) ? `expired at ${time}` : `expires in ${roughly(leftMs)}, at ${time}`;
  const users = `${named('broker', brokers)} (${named('listener', listeners)})`;
  const summary = `the ${isCa ? 'CA' : 'certificate'} "${subject}" of ${users} ${state}`;
  if (mayBeUnused) {
    const remedy =
      'Clients with its certificates are refused. Renew it, or remove it from the truststore if none uses it.';
    return { summary, remedy };
  }
  return {
    summary,
    remedy: isCa
      ? 'Renew it with "streambus certs renew --authority", or replace it, and give it to all brokers and clients.'
      : 'Renew it with "streambus certs renew" or at your own CA, and copy the new file over the old one. The broker needs no restart.',
  };
}

export function explainUnusableCertificate({ broker, listeners, reason }: UnusableCertificate): OutlookMessage {
  return {
    summary: `broker ${broker} (${named('listener', listeners)}) cannot use its new certificate files: ${reason}`,
    remedy: 'Correct the files before the broker restarts: it has the previous certificate only in memory.',
  };
}

export function explainWrongClock({ broker, aheadMs }: WrongClock): OutlookMessage {
  return {
    summary: `the clock of broker ${broker} is ${roughly(Math.abs(aheadMs))} ${aheadMs < 0 ? 'behind' : 'ahead of'} that of most brokers`,
    remedy: 'Synchronize its machine with NTP (chrony or systemd-timesyncd).',
  };
}

const uncheckedParts = {
  retention: ['records at risk from retention', 'A broker or a partition is unavailable, or runs an earlier version.'],
  certificates: ['the expiry of certificates', 'A broker is unavailable, or runs an earlier version.'],
  clocks: ['the clocks', 'No majority of the machines agrees on the time, or they run an earlier version.'],
} as const;

export interface UncheckedPart {
  readonly part: keyof Outlook['unchecked'];
  readonly subject: string;
  /** Such as `brokers 1, 2`. */
  readonly brokers: string;
  readonly reason: string;
}

export function explainUnchecked({ unchecked }: Outlook): readonly UncheckedPart[] {
  return (['retention', 'certificates', 'clocks'] as const).flatMap((part) => {
    const [subject, reason] = uncheckedParts[part];
    return unchecked[part].length === 0 ? [] : { part, subject, brokers: named('broker', unchecked[part]), reason };
  });
}
