import type { SeededRandom } from '@streambus/runtime/testing';
import type { BrokerConfig } from 'streambus/internal';
import type { SimulatedDisk } from '../disk/simulated-disk.ts';
import type { SimulatedNetwork } from '../network/simulated-network.ts';
import type { Machine } from '../network/socket.ts';
import type { Configuration } from '../setup/configuration.ts';
import type { Trace } from '../setup/trace.ts';
import type { World } from '../world/world.ts';
import type { ClusterObserver } from './observer.ts';

/** What distinguishes a cluster of brokers from others in the same network. */
export interface Placement {
  readonly network: SimulatedNetwork;
  /** The name of a member's processes. */
  nameOf(id: number): string;
  hostOf(id: number): string;
  /** What the wall clock of a new process has shown at the beginning of the run. */
  wallStartMs(): number;
  /** The settings with which a member starts now. They replace the usual ones. */
  configOf(id: number): Partial<BrokerConfig>;
}

/** What a member needs of its cluster. */
export interface MemberParts {
  readonly id: number;
  /** Everybody who may be there. */
  readonly ids: readonly number[];
  /** The first voters. */
  readonly voters: readonly number[];
  readonly configuration: Configuration;
  readonly world: World;
  readonly network: SimulatedNetwork;
  readonly random: SeededRandom;
  readonly trace: Trace;
  readonly observer: ClusterObserver;
  readonly placement?: Placement;
  readonly tracksSyncs?: boolean;
}

/** The machine of a member, as its lives use it. */
export interface MemberMachine {
  readonly id: number;
  readonly machine: Machine;
  readonly disk: SimulatedDisk;
  /** Whether it is one of the voters that the cluster begins with. */
  readonly isFirst: boolean;
  /** The member at which its broker asks to join; undefined for one of the first brokers. */
  readonly joinsAt: number | undefined;
  /** Its broker has been ready in some life, so its disk has had metadata. */
  wasReady: boolean;
}
