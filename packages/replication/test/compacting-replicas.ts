import type { Partition, PartitionSettings } from '@streambus/replication';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { expect } from 'vitest';
import { createReplicas, registration } from './replicas.ts';

export const ids = [1, 2, 3];

/** Three replicas of one compacted partition, of which one leads. Each compacts its own log. */
export class CompactingReplicas {
  readonly #replicas = createReplicas();
  readonly clock = this.#replicas.clock;
  readonly #disks = ids.map(() => createMemoryDisk({ directories: ['/data'] }));
  readonly #partitions: Partition[] = [];
  readonly #settings: PartitionSettings;
  /** If false, a tombstone's time begins without asking the others, as in Kafka. */
  readonly #asksOthers: boolean;
  leader = 1;
  #epoch = 0;

  constructor(settings: PartitionSettings, asksOthers = true) {
    this.#settings = settings;
    this.#asksOthers = asksOthers;
  }

  async open(): Promise<this> {
    for (const id of ids) await this.#open(id);
    this.elect(1);
    return this;
  }

  of(id: number): Partition {
    return this.#partitions[id - 1] ?? expect.fail(`there is no broker ${id}`);
  }

  elect(id: number): void {
    this.leader = id;
    this.#epoch++;
    for (const other of ids) this.#takeRole(other);
  }

  /** Only a replica with all records can become the leader. */
  async changeLeader(id: number): Promise<void> {
    await this.catchUp(id);
    if (id !== this.leader) this.elect(id);
    await this.clock.settle();
  }

  async restart(id: number): Promise<void> {
    await this.clock.until(this.of(id).close());
    await this.#open(id);
    this.#epoch++;
    for (const other of ids) this.#takeRole(other);
    await this.clock.settle();
  }

  async catchUp(id: number): Promise<void> {
    if (id !== this.leader) await this.#replicas.catchUp(this.of(this.leader), this.of(id), id);
  }

  /** A replica compacts its own log, knowing how far the others are. */
  async compact(id: number): Promise<void> {
    const others = ids.filter((other) => other !== id).map((other) => this.of(other).compactedOffset);
    const options = { maxKeyBytes: 100_000, ...(this.#asksOthers && { othersCompactedOffset: Math.min(...others) }) };
    await this.clock.until(this.of(id).compact(options));
  }

  async close(): Promise<void> {
    for (const partition of this.#partitions) await this.clock.until(partition.close());
  }

  async #open(id: number): Promise<void> {
    const disk = this.#disks[id - 1] ?? expect.fail(`there is no disk ${id}`);
    this.#partitions[id - 1] = await this.#replicas.open(id, { settings: this.#settings, disk });
  }

  #takeRole(id: number): void {
    const { leader } = this;
    const changes = { leaderEpoch: this.#epoch, partitionEpoch: this.#epoch, replicas: ids, isr: [leader] };
    if (id === leader) this.of(id).becomeLeader(registration(changes));
    else this.of(id).becomeFollower({ leaderEpoch: this.#epoch, leader });
  }
}
