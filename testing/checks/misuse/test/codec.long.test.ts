import { createMetadataStateMachine } from '@streambus/metadata';
import { misuse, reasons } from '../src/misuse.ts';

/** What `createMetadataProposer` needs of a Raft node at first. */
class Node {
  status() {}
  prepare() {}
}

await misuse('@streambus/codec', {
  examples: {
    createMetadataLogStateMachine: () => [createMetadataStateMachine()],
    createMetadataProposer: () => [new Node()],
  },
  exempt: {
    [reasons.errorClass]: 'CodecError',
    [reasons.pure]: `encodeMessage decodeMessage encodeEntry decodeEntry encodeHardState decodeHardState encodeConfState
      decodeConfState encodeConfChange decodeConfChange encodeConfChangeV2 decodeConfChangeV2 encodeSnapshot decodeSnapshot
      encodeSnapshotMetadata decodeSnapshotMetadata encodeMemberAddresses decodeMemberAddresses encodeMetadataCommand
      decodeMetadataCommand encodeMetadataAnswer decodeMetadataAnswer encodeMetadataState encodeMetadataStatePieces
      decodeMetadataState hashMetadataState`,
    [reasons.brokerPart]: 'createMetadataLogStateMachine()',
  },
});
