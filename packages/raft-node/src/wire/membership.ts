import {
  type ConfChangeSingle,
  ConfChangeTransition,
  ConfChangeType,
  type ConfChangeV2,
  type ConfState,
  emptyBytes,
  type MemberAddresses,
  type NodeId,
  nodeId,
} from '@streambus/raft';
import { FieldReader, FieldWriter } from './protobuf.ts';

/* The field numbers are those of packages/codec/proto/raft.proto. */

/** Fields 1 to 4 of a membership. */
const idLists = ['voters', 'learners', 'votersOutgoing', 'learnersNext'] as const;
const changeTypes = new Set(Object.values(ConfChangeType));
const transitions = new Set(Object.values(ConfChangeTransition));

export function writeConfState(writer: FieldWriter, state: ConfState): void {
  for (const [at, name] of idLists.entries()) for (const id of state[name]) writer.number(at + 1, id);
  writer.number(5, Number(state.autoLeave));
  writeAddresses(writer, 100, state.addresses ?? {});
}

export function decodeConfState(bytes: Uint8Array): ConfState {
  const ids: Record<(typeof idLists)[number], NodeId[]> = {
    voters: [],
    learners: [],
    votersOutgoing: [],
    learnersNext: [],
  };
  const addresses: [number, string][] = [];
  let autoLeave = false;
  for (const reader = new FieldReader(bytes); reader.next(); ) {
    const name = idLists[reader.field - 1];
    if (name !== undefined) for (const id of reader.numbers) ids[name].push(nodeId(id));
    else if (reader.field === 5) autoLeave = reader.number !== 0;
    else if (reader.field === 100) addresses.push(decodeAddress(reader.bytes));
  }
  return { ...ids, autoLeave, ...(addresses.length > 0 && { addresses: Object.fromEntries(addresses) }) };
}

export function encodeMemberAddresses(addresses: MemberAddresses): Uint8Array {
  const writer = new FieldWriter();
  writeAddresses(writer, 1, addresses);
  return writer.finish();
}

/** @throws WireError */
export function decodeMemberAddresses(bytes: Uint8Array): MemberAddresses {
  const addresses: [number, string][] = [];
  for (const reader = new FieldReader(bytes); reader.next(); ) {
    if (reader.field === 1) addresses.push(decodeAddress(reader.bytes));
  }
  return Object.fromEntries(addresses);
}

/** Sorted by id, so that equal memberships have equal bytes. */
function writeAddresses(writer: FieldWriter, field: number, addresses: MemberAddresses): void {
  for (const entry of Object.entries(addresses).sort(([one], [other]) => Number(one) - Number(other))) {
    writer.message(field, entry, (each, [id, address]) => each.number(1, Number(id)).bytes(2, Buffer.from(address)));
  }
}

function decodeAddress(bytes: Uint8Array): [number, string] {
  let [id, address] = [0, ''];
  for (const reader = new FieldReader(bytes); reader.next(); ) {
    if (reader.field === 1) id = reader.number;
    else if (reader.field === 2) address = Buffer.from(reader.bytes).toString();
  }
  return [id, address];
}

export function encodeConfChangeV2({ transition, changes, context }: ConfChangeV2): Uint8Array {
  const writer = new FieldWriter().number(1, transition);
  for (const change of changes)
    writer.message(2, change, (each) => each.number(1, change.type).number(2, change.nodeId));
  return writer.bytes(3, context).finish();
}

/** @throws WireError */
export function decodeConfChangeV2(bytes: Uint8Array): ConfChangeV2 {
  const changes: ConfChangeSingle[] = [];
  let transition: ConfChangeTransition = 0;
  let context = emptyBytes;
  for (const reader = new FieldReader(bytes); reader.next(); ) {
    if (reader.field === 1) transition = reader.oneOf(transitions, 'transition of a membership change');
    else if (reader.field === 2) changes.push(decodeSingleChange(reader.bytes));
    else if (reader.field === 3) context = reader.bytes;
  }
  return { transition, changes, context };
}

function decodeSingleChange(bytes: Uint8Array): ConfChangeSingle {
  let type: ConfChangeType = 0;
  let id = 0;
  for (const reader = new FieldReader(bytes); reader.next(); ) {
    if (reader.field === 1) type = reader.oneOf(changeTypes, 'type of a membership change');
    else if (reader.field === 2) id = reader.number;
  }
  return { type, nodeId: nodeId(id) };
}
