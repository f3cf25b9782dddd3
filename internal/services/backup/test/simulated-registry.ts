import { leaderEpoch, MetadataError, type MetadataState, partitionEpoch } from '@streambus/metadata';
import type { IsrAnswer, IsrProposal, PartitionRegistration } from '@streambus/replication';
import type { SeededRandom } from '@streambus/runtime/testing';
import type { RemoteStorageDependencies } from '../src/index.ts';
import { metadataOf } from './simulated-metadata.ts';

/** The partition's state in the metadata. */
export interface Registered {
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly isr: readonly number[];
  readonly startOffset: number | undefined;
}

/** The metadata of one partition, which brokers hear of late. */
export class SimulatedRegistry {
  readonly replicas: readonly number[];
  readonly #random: SeededRandom;
  /** Whether changes are refused or lost now and then. */
  #isFailing = true;
  current: Registered;

  constructor(replicas: readonly number[], random: SeededRandom) {
    this.replicas = replicas;
    this.#random = random;
    const epochs = { leaderEpoch: 0, partitionEpoch: 0 };
    this.current = { leader: 1, ...epochs, isr: replicas, startOffset: undefined };
  }

  heal(): void {
    this.#isFailing = false;
  }

  /** Another replica in sync leads, if there is one. */
  elect(): void {
    const { leader, isr, leaderEpoch: epoch } = this.current;
    const inSync = isr.filter((id) => id !== leader);
    const next = inSync[this.#random.below(Math.max(1, inSync.length))];
    // The former leader may have been taken for dead.
    const rest = this.#random.below(2) === 0 ? isr : inSync;
    if (next !== undefined) this.#change({ leader: next, leaderEpoch: epoch + 1, isr: rest });
  }

  /** If the restarted broker led the partition, it gets another leader or a new epoch. */
  restarted(brokerId: number): void {
    const { leader, leaderEpoch: epoch } = this.current;
    if (leader !== brokerId) return;
    this.elect();
    if (this.current.leader === leader) this.#change({ leaderEpoch: epoch + 1 });
  }

  changeIsr({ leaderEpoch: epoch, partitionEpoch: version, isr }: IsrProposal): IsrAnswer {
    if (epoch !== this.current.leaderEpoch || version !== this.current.partitionEpoch) return { kind: 'rejected' };
    this.#change({ isr: isr.map(({ brokerId }) => brokerId) });
    return { kind: 'accepted', partitionEpoch: this.current.partitionEpoch, isr: this.current.isr };
  }

  /** As one broker has it. */
  open(view: () => Registered, hear: () => void): RemoteStorageDependencies['metadata'] {
    const mayFail = (): void => {
      if (this.#isFailing && this.#random.below(10) === 0) throw new MetadataError('METADATA_TIMEOUT', 'no controller');
    };
    let last: { readonly view: Registered; readonly state: MetadataState } | undefined;
    const registry = {
      get state(): MetadataState {
        if (last?.view !== view()) last = { view: view(), state: stateOf(view()) };
        return last.state;
      },
      changePartition: async (command: {
        readonly partitionEpoch: number;
        readonly leaderEpoch?: number;
        readonly startOffset?: number;
      }) => {
        mayFail();
        if (command.partitionEpoch !== this.current.partitionEpoch)
          throw new MetadataError('STALE_PARTITION_EPOCH', 'late');
        if (command.leaderEpoch !== this.current.leaderEpoch) throw new MetadataError('STALE_LEADER_EPOCH', 'late');
        this.#change({ startOffset: command.startOffset });
        mayFail();
      },
      read: async () => {
        mayFail();
        hear();
        return registry.state;
      },
    };
    return registry as unknown as RemoteStorageDependencies['metadata'];
  }

  #change(changes: Partial<Registered>): void {
    this.current = { ...this.current, ...changes, partitionEpoch: this.current.partitionEpoch + 1 };
  }
}

function stateOf(known: Registered): MetadataState {
  const epochs = { leaderEpoch: leaderEpoch(known.leaderEpoch), partitionEpoch: partitionEpoch(known.partitionEpoch) };
  return metadataOf({ ...epochs, startOffset: known.startOffset });
}

/** Builds the registration that a leader receives. */
export function registrationOf({ replicas }: SimulatedRegistry, known: Registered): PartitionRegistration {
  const { leaderEpoch: epoch, partitionEpoch: version, isr } = known;
  return { leaderEpoch: epoch, partitionEpoch: version, replicas, isr, minInsyncReplicas: 1 };
}
