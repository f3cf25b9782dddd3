import { nameSome, type WarningCode } from '@streambus/runtime';
import { readKnownBrokers } from '../../client/known-brokers.ts';
import { noteOnSchedules } from '../../client/schedule-owners.ts';
import type { CommandTransport } from '../../client/transport.ts';

type Warning = readonly [problem: string, code: WarningCode];

/** Finds what can still act for users that are removed or disconnected. */
export async function findRemainingAccess(
  transport: CommandTransport,
  users: readonly string[],
): Promise<readonly Warning[]> {
  const known = users.length === 0 ? undefined : await readKnownBrokers(transport);
  if (known === undefined) return [];
  const warnings: Warning[] = [];
  const absent = known.brokers.filter(({ status }) => status === 'fenced' || status === 'unreachable');
  if (absent.length > 0) {
    const names = nameSome(absent.map(({ brokerId }) => `broker ${brokerId}`));
    const problem = `the change may not have reached ${names}; stop any broker that is cut off, because it keeps the connections and accepts the old password`;
    warnings.push([problem, 'SB_REVOCATION_PENDING']);
  }
  const principals = new Set(users.map((user) => `User:${user}`));
  const note = await noteOnSchedules(
    transport,
    ({ owner, isPaused }) => !isPaused && principals.has(owner),
    (names) =>
      `these schedules keep sending records as long as their owner's ACLs allow it: ${names}; see "streambus schedules list --owners", and delete those that should end`,
  );
  if (note !== undefined) warnings.push([note, 'SB_SCHEDULE_OWNER']);
  return warnings;
}
