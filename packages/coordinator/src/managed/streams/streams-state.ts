import type { GroupEpochs } from '../group-epochs.ts';
import type { StreamsMember } from './member.ts';
import type { Topology } from './topology/topology.ts';

export interface StreamsState extends GroupEpochs {
  readonly members: ReadonlyMap<string, StreamsMember>;
  /** Undefined only while the group's records are replayed. */
  readonly topology: Topology | undefined;
  /** The epoch of the topology, if all its topics were valid at this epoch, else -1. */
  readonly validatedTopologyEpoch: number;
  /** The settings that the assignment at this epoch depends on. */
  readonly assignmentSettings: ReadonlyMap<string, string>;
  /** The subtopology that reads the topic. */
  subtopologyOf(topic: string): string | undefined;
}
