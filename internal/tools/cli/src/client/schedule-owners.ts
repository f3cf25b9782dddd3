import { copyDelays, copyDelaysActions, scheduleValue } from '@streambus/broker-api';
import { listSchedules, readMetadata } from '@streambus/client/admin';
import { decodeMessage } from '@streambus/kafka';
import { fallbackTo, nameSome } from '@streambus/runtime';
import { toTerminalText } from '../output/terminal-text.ts';
import { readKnownBrokers } from './known-brokers.ts';
import type { CommandTransport } from './transport.ts';

export interface Ownership {
  /** A principal; empty if the schedule was stored without authorization. */
  readonly owner: string;
  /** Whether the broker has paused the schedule, because the owner had no Write permission. */
  readonly isDenied: boolean;
}

/**
 * Reads the owners of schedules, by name. Only the API of mirrors has them. It needs Describe on the cluster, and
 * omits topics that the user may not read.
 */
export async function readOwners(
  transport: CommandTransport,
  schedules: readonly { readonly topic: string }[],
): Promise<ReadonlyMap<string, Ownership>> {
  const owners = new Map<string, Ownership>();
  if (schedules.length === 0) return owners;
  const { topics } = await readMetadata(transport, [...new Set(schedules.map(({ topic }) => topic))]);
  const topicIds = [...topics.values()].flatMap(({ id }) => id ?? []);
  const request = { action: copyDelaysActions.indexOf('schedules'), topicIds, fromOffset: 0, pass: '', items: [] };
  for (let queue = 0, count = 1; queue < count; queue++) {
    const { queueCount, items } = await transport.call('any', copyDelays, { ...request, queue }, { version: 0 });
    count = queueCount;
    for (const { id, value } of items) {
      if (value === null) continue;
      const { owner, isDenied } = decodeMessage(scheduleValue, 0, value);
      // The id is "s NAME", and the owner "ADDRESS PRINCIPAL".
      owners.set(afterSpace(id), { owner: afterSpace(owner), isDenied });
    }
  }
  return owners;
}

function afterSpace(text: string): string {
  return text.slice(text.indexOf(' ') + 1);
}

/**
 * Describes the schedules that a change of users or ACLs affects. A request that fails here does not fail the command.
 *
 * @returns undefined if there are none, or the broker is not StreamBus
 */
export async function noteOnSchedules(
  transport: CommandTransport,
  isAffected: (schedule: Ownership & { readonly topic: string; readonly isPaused: boolean }) => boolean,
  describe: (names: string) => string,
): Promise<string | undefined> {
  if ((await readKnownBrokers(transport)) === undefined) return undefined;
  const incomplete =
    'this may affect schedules whose owners could not be read; see "streambus schedules list --owners"';
  const schedules = await listSchedules(transport, { withRecords: false }).catch(fallbackTo(undefined));
  const owners = schedules && (await readOwners(transport, schedules).catch(fallbackTo(undefined)));
  if (schedules === undefined || owners === undefined) return incomplete;
  const names = schedules.flatMap((schedule) => {
    const ownership = owners.get(schedule.name);
    return ownership && isAffected({ ...schedule, ...ownership }) ? [toTerminalText(schedule.name)] : [];
  });
  const notes = names.length === 0 ? [] : [describe(nameSome(names))];
  if (schedules.some(({ name }) => !owners.has(name))) notes.push(incomplete);
  return notes.join('; ') || undefined;
}
