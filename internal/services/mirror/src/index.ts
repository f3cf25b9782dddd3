/**
 * Copies topics and the offsets of groups from another cluster, with equal offsets.
 *
 * @packageDocumentation
 */
export { Mirrors } from './mirrors.ts';
export type {
  Group,
  MirrorDependencies,
  MirroredGroups,
  MirrorSample,
  NewTopic,
  OffsetToCommit,
} from './ports/dependencies.ts';
export { topicMarks } from './topics/topic-marks.ts';
