/** Loaded only when the retention of a new broker may differ. */
import type { MetadataState } from '@streambus/metadata';
import type { Logger } from '@streambus/runtime';
import { factsOfKey, parseSetting } from '@streambus/settings';
import { type RetainingBroker, retentionKeys, unset } from './join-retention.ts';

const yearMinutes = 365 * 24 * 60;

/** @returns why the new broker is refused, if it is */
export function checkRetention(
  joining: RetainingBroker & { readonly isStrict: boolean | undefined },
  member: RetainingBroker,
  state: MetadataState,
  logger: Logger,
): string | undefined {
  const why = compareRetention(joining, member, state);
  const machines = new Set(Array.from(state.brokers.values(), (broker) => broker.machine ?? broker.brokerId));
  // Several machines may be in a rolling change of the retention, which a refusal would block.
  if (why === undefined || joining.isStrict === true || machines.size <= 1) return why;
  logger.warn(
    { code: 'SB_SHORTER_RETENTION', brokerId: joining.nodeId, why },
    'a new broker has a shorter retention; with config.strict=0.5 it would be refused',
  );
  return undefined;
}

/** Says what a new broker would delete although a member keeps it; undefined if nothing. Dynamic settings count. */
export function compareRetention(
  joining: RetainingBroker,
  member: RetainingBroker,
  { brokers, clusterConfigs }: Pick<MetadataState, 'brokers' | 'clusterConfigs'>,
): string | undefined {
  const shorter = retentionKeys.flatMap((key) => {
    const [offered, kept] = [joining, member].map(
      ({ nodeId, retention }) =>
        brokers.get(nodeId)?.configs.get(key) ??
        clusterConfigs.get(key) ??
        retention.find((each) => each.key === key)?.value,
    );
    if (offered === undefined || kept === undefined || offered === kept) return [];
    // Without the setting, offsets stay for at least its default, and while there is room, which a year comes close to.
    const least = parseSetting(key, offered === unset ? factsOfKey(key).defaultText : offered);
    const most = kept === unset ? yearMinutes : parseSetting(key, kept);
    return keepsLess(least, most) ? `${key}=${offered} instead of ${kept}` : [];
  });
  if (shorter.length === 0) return undefined;
  return `it would delete data that the cluster keeps, because it has ${shorter.join(', ')}; give it the cluster's settings, or change those first, as with "streambus cluster settings --set"`;
}

function keepsLess(offered: unknown, kept: unknown): boolean {
  // Each cleanup policy removes records that the other one keeps.
  if (Array.isArray(offered) && Array.isArray(kept)) return offered.some((policy) => !kept.includes(policy));
  const limit = (value: unknown): number => (Number(value) < 0 ? Number.POSITIVE_INFINITY : Number(value));
  return limit(offered) < limit(kept);
}
