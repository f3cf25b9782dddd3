import {
  type ConfChange,
  type ConfChangeSingle,
  ConfChangeTransition,
  ConfChangeType,
  type ConfChangeV2,
  type NodeId,
  nodeId,
} from '@streambus/raft';
import { constant, count, dataOrNull, numberAmong, numberTable } from './fields.ts';
import { raft as wire } from './generated/raft.js';
import { idsFromWire, idsToWire, plainBytes } from './raft-log.ts';
import { fromBytes, toBytes } from './wire.ts';

/** Encodes a membership change of one node (`raftpb.ConfChange`). @throws CodecError */
export function encodeConfChange({ id, type, nodeId, context }: ConfChange): Uint8Array {
  return toBytes(wire.ConfChange, {
    id: count(id, 'id of a membership change'),
    type: constant(ConfChangeType, type),
    nodeId: count(nodeId, 'node id'),
    context: dataOrNull(context, 'the context of a membership change'),
  });
}

/** Decodes a membership change of one node. @throws CodecError */
export function decodeConfChange(bytes: Uint8Array): ConfChange {
  return fromBytes('membership change', wire.ConfChange, bytes, (change) => ({
    id: change.id,
    type: numberAmong('type of a membership change', changeTypes, change.type),
    nodeId: nodeId(change.nodeId),
    context: plainBytes(change.context),
  }));
}

/** Encodes a membership change of any number of nodes (`raftpb.ConfChangeV2`). @throws CodecError */
export function encodeConfChangeV2({ transition, changes, context }: ConfChangeV2): Uint8Array {
  return toBytes(wire.ConfChangeV2, {
    transition: constant(ConfChangeTransition, transition),
    changes: changes.map(({ type, nodeId }) => ({
      type: constant(ConfChangeType, type),
      nodeId: count(nodeId, 'node id'),
    })),
    context: dataOrNull(context, 'the context of a membership change'),
  });
}

/** Decodes a membership change of any number of nodes. @throws CodecError */
export function decodeConfChangeV2(bytes: Uint8Array): ConfChangeV2 {
  return fromBytes('membership change', wire.ConfChangeV2, bytes, (change) => ({
    transition: numberAmong('transition of a membership change', transitions, change.transition),
    changes: change.changes.map(singleFromWire),
    context: plainBytes(change.context),
  }));
}

/** What the proposer of a membership change has checked. */
export interface ChangeChecks {
  readonly members: readonly NodeId[];
  readonly nonVoters: readonly NodeId[];
}

/** Encodes the fields that follow a forwarded membership change. @throws CodecError */
export function encodeChangeChecks({ members, nonVoters }: ChangeChecks): Uint8Array {
  return toBytes(wire.ChangeChecks, { members: idsToWire(members), nonVoters: idsToWire(nonVoters) });
}

/** Decodes the checks in a forwarded membership change, and skips its other fields. @throws CodecError */
export function decodeChangeChecks(bytes: Uint8Array): ChangeChecks {
  return fromBytes('membership change', wire.ChangeChecks, bytes, ({ members, nonVoters }) => ({
    members: idsFromWire(members),
    nonVoters: idsFromWire(nonVoters),
  }));
}

const changeTypes = numberTable(ConfChangeType);
const transitions = numberTable(ConfChangeTransition);

function singleFromWire(single: wire.ConfChangeSingle.$Properties): ConfChangeSingle {
  return {
    type: numberAmong('type of a membership change', changeTypes, single.type ?? 0),
    nodeId: nodeId(single.nodeId ?? 0),
  };
}
