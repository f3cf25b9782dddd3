import { type Acknowledgement, acknowledgeTypes } from './acknowledgements.ts';
import type { Delivery, OnAcknowledged, SharedPartition } from './delivery.ts';

export interface PendingAcknowledgement extends Acknowledgement {
  /** Undefined for offsets without a record. */
  readonly delivery?: Delivery;
  readonly onAcknowledged?: OnAcknowledged;
}

/** Acknowledgements of one partition that succeed or fail together. */
export type AcknowledgementGroup = PendingAcknowledgement[];

/** The acknowledgements that wait for the next request. */
export class AcknowledgementQueue {
  readonly #added = new Map<SharedPartition, AcknowledgementGroup>();
  /** Groups to resend. */
  readonly #again = new Map<SharedPartition, AcknowledgementGroup[]>();

  get isEmpty(): boolean {
    return this.#added.size === 0 && this.#again.size === 0;
  }

  get partitions(): readonly SharedPartition[] {
    return [...this.#added.keys(), ...this.#again.keys()];
  }

  /** Whether there are acknowledgements, and all are results of jobs, for whose confirmation nothing waits. */
  get hasOnlyResults(): boolean {
    if (this.#added.size === 0 || this.#again.size > 0) return false;
    for (const group of this.#added.values()) if (!group.every(isResult)) return false;
    return true;
  }

  add(partition: SharedPartition, acknowledgement: PendingAcknowledgement): void {
    const group = this.#added.get(partition);
    if (group === undefined) this.#added.set(partition, [acknowledgement]);
    else group.push(acknowledgement);
  }

  /** Resends a group, ahead of anything added since. */
  addAgain(partition: SharedPartition, group: AcknowledgementGroup): void {
    const groups = this.#again.get(partition);
    if (groups === undefined) this.#again.set(partition, [group]);
    else groups.push(group);
  }

  /** Retries each half of a group separately, because one expired lock makes the broker reject the whole group. */
  addHalves(partition: SharedPartition, group: AcknowledgementGroup): void {
    const half = group.length >>> 1;
    this.addAgain(partition, group.slice(0, half));
    this.addAgain(partition, group.slice(half));
  }

  /** Removes one group of each partition. */
  take(): ReadonlyMap<SharedPartition, AcknowledgementGroup> {
    const taken = new Map<SharedPartition, AcknowledgementGroup>();
    for (const [partition, groups] of this.#again) {
      const group = groups.shift();
      if (group !== undefined) taken.set(partition, group);
      if (groups.length === 0) this.#again.delete(partition);
    }
    for (const [partition, group] of this.#added) {
      if (taken.has(partition)) continue;
      this.#added.delete(partition);
      taken.set(partition, withoutObsoleteRenewals(group));
    }
    return taken;
  }

  /** Removes everything. */
  clear(): readonly PendingAcknowledgement[] {
    const all = [...[...this.#again.values()].flat(2), ...[...this.#added.values()].flat()];
    this.#again.clear();
    this.#added.clear();
    return all;
  }
}

/**
 * A broker refuses a request that names a record twice. Only an acknowledgement in the group replaces a renewal: a
 * record that the application has released with a delay may stay locked until then.
 */
function withoutObsoleteRenewals(group: AcknowledgementGroup): AcknowledgementGroup {
  if (!group.some(isRenewal)) return group;
  const acknowledged = new Set(group.flatMap((each) => (isRenewal(each) ? [] : (each.delivery ?? []))));
  return group.filter((each) => !isRenewal(each) || each.delivery === undefined || !acknowledged.has(each.delivery));
}

function isRenewal({ type }: PendingAcknowledgement): boolean {
  return type === acknowledgeTypes.renew;
}

function isResult({ type, failure, delivery }: PendingAcknowledgement): boolean {
  return (type === acknowledgeTypes.accept || failure !== undefined) && delivery?.isSuspect === false;
}
