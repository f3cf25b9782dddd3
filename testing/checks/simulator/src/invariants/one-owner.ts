import type { GroupOwnership } from '../kafka/kafka-observer.ts';
import type { CreateInvariant } from './invariant.ts';

/**
 * A partition of a group is given to a member only when its owner has given it back, has left, or may have lost its session; and in a quiet cluster every
 * partition has an owner.
 */
export const oneOwner: CreateInvariant = (violated) => {
  /** By group and member. */
  const members = new Map<string, GroupOwnership>();
  return {
    name: 'One Owner',
    source: 'KIP-848, "Reconciliation of the group"',
    onOwned(ownership) {
      const { group, member, partitions, atMs } = ownership;
      const key = `${group} ${member}`;
      const before = members.get(key)?.partitions ?? [];
      // One that has lost its session does not know yet, and says again what it has.
      const taken = partitions.filter((partition) => !before.includes(partition));
      members.set(key, ownership);
      for (const other of members.values()) {
        if (other.group !== group || other.member === member || other.heldUntilMs <= atMs) continue;
        const shared = taken.find((partition) => other.partitions.includes(partition));
        if (shared !== undefined) violated(`${shared} belongs to ${member}, and still to ${other.member}`);
      }
    },
    onSettled(group, partitions, atMs) {
      const alive = [...members.values()].filter((each) => each.group === group && each.heldUntilMs > atMs);
      const owned = new Set(alive.flatMap((each) => each.partitions));
      const free = partitions.filter((partition) => !owned.has(partition));
      if (free.length > 0)
        violated(`no member of ${group} owns ${free}; its members are ${alive.map(({ member }) => member)}`);
    },
  };
};
