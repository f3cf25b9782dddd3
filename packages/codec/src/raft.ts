/* The Raft part alone, which `@streambus/raft-node` embeds. It must not import the metadata. */
export { CodecError } from './errors.ts';
export {
  type ChangeChecks,
  decodeChangeChecks,
  decodeConfChangeV2,
  encodeChangeChecks,
  encodeConfChangeV2,
} from './raft-conf-changes.ts';
export {
  decodeMemberAddresses,
  decodeSnapshotMetadata,
  encodeMemberAddresses,
  encodeSnapshotMetadata,
} from './raft-log.ts';
export { decodeMessage, encodeMessage } from './raft-messages.ts';
