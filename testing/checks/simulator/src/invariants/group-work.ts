import type { CreateInvariant } from './invariant.ts';

/**
 * The members of a group handle every record: none begins behind what all of them have handled. No two have the same partition in one generation, and
 * generations never go back.
 */
export const groupWork: CreateInvariant = (violated) => {
  /** By group, generation and partition. */
  const owners = new Map<string, string>();
  /** By group: the latest generation that a member knows. */
  const latest = new Map<string, number>();
  /** By group and new member: what was the latest generation when it asked. */
  const joining = new Map<string, number>();
  /** By group and partition: everything below was handled by some member. */
  const handled = new Map<string, number>();
  /** By group and partition: the records above that which some member has finished. The next member skips them. */
  const finished = new Map<string, Set<number>>();
  return {
    name: 'Group Work',
    source: 'Kafka, design, section 4.5: each partition is consumed by exactly one consumer of a group; KIP-62',
    onJoining(group, member) {
      joining.set(`${group}/${member}`, latest.get(group) ?? 0);
    },
    onAssigned({ group, member, generationId, partitions }) {
      const known = joining.get(`${group}/${member}`) ?? 0;
      if (generationId < known)
        violated(`${member} joins ${group} in generation ${generationId}, after ${known} has begun`);
      joining.delete(`${group}/${member}`);
      latest.set(group, Math.max(generationId, latest.get(group) ?? 0));
      for (const partition of partitions) {
        const key = `${group}/${generationId}/${partition}`;
        const owner = owners.get(key) ?? member;
        owners.set(key, member);
        if (owner !== member) violated(`${owner} and ${member} both have ${partition} in generation ${generationId}`);
      }
    },
    onHandled(group, partition, fromOffset, endOffset) {
      const key = `${group}/${partition}`;
      const before = handled.get(key) ?? 0;
      if (fromOffset > before) violated(`${group} goes on at ${fromOffset} of ${partition}; it has handled ${before}`);
      handled.set(key, Math.max(before, endOffset));
    },
    onBegun(group, partition, offset, unfinished) {
      const key = `${group}/${partition}`;
      let missing = handled.get(key) ?? 0;
      while (missing < offset && (unfinished.has(missing) || finished.get(key)?.has(missing))) missing++;
      if (missing < offset) violated(`${group} goes on at ${offset} of ${partition}; nobody has handled ${missing}`);
    },
    onFinished(group, partition, offset) {
      const key = `${group}/${partition}`;
      let next = handled.get(key) ?? 0;
      if (offset < next) return;
      const ahead = (finished.get(key) ?? new Set<number>()).add(offset);
      while (ahead.delete(next)) next++;
      finished.set(key, ahead);
      handled.set(key, next);
    },
  };
};
