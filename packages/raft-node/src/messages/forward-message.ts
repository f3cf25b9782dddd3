import { decodeChangeChecks, decodeConfChangeV2, encodeChangeChecks, encodeConfChangeV2 } from '@streambus/codec/raft';
import { type ConfChangeV2, type LogIndex, logIndex, type NodeId, type Term } from '@streambus/raft';
import { joinBytes, uvarintBytes, writeUvarint } from '@streambus/runtime';
import type { Slab } from '../bytes/slab.ts';
import { VarintReader } from '../bytes/varint.ts';
import { type RaftNodeErrorCode, raftNodeErrorCodes } from '../errors/errors.ts';

/** A change, and what its proposer has checked. The leader checks that again, because another change may come first. */
export interface CheckedChange extends ConfChangeV2 {
  readonly members?: readonly NodeId[];
  readonly nonVoters?: readonly NodeId[];
}

/** The entries that proposals have become in the leader's log. */
export interface Appended {
  readonly firstIndex: LogIndex;
  readonly term: Term;
}

/**
 * Messages between a proposer and the leader.
 *
 * - `propose`: append these proposals, all or none.
 * - `change`: append this membership change.
 * - `appended`: they are the entries from `firstIndex` on, in this term. The proposer learns from its own log whether
 *   they are committed.
 * - `refused`: none of them is in any log.
 * - `settle`: if you are the leader, make sure that every later leader knows that `index` is committed.
 * - `settled`: that is the case now.
 */
export type ForwardMessage =
  | { readonly type: 'propose'; readonly batch: number; readonly data: readonly Uint8Array[] }
  | { readonly type: 'change'; readonly batch: number; readonly change: CheckedChange }
  | { readonly type: 'appended'; readonly batch: number; readonly firstIndex: number; readonly term: number }
  | { readonly type: 'refused'; readonly batch: number; readonly code: RaftNodeErrorCode; readonly message: string }
  | SettleMessage;

/** Messages about a membership change that has taken effect. */
export type SettleMessage =
  { readonly type: 'settle'; readonly index: LogIndex } | { readonly type: 'settled'; readonly index: LogIndex };

/** Messages from the leader to a proposer. */
export type ForwardResponse = Extract<ForwardMessage, { type: 'appended' | 'refused' }>;

/** Messages from a proposer to the leader. */
export type ForwardRequest = Exclude<ForwardMessage, ForwardResponse | SettleMessage>;

/*
 * One byte for the type, then varints; lists and strings are preceded by their lengths. Error codes are sent as
 * text, because their order may change.
 */
const types = { propose: 0, appended: 1, refused: 2, change: 3, settle: 4, settled: 5 } as const;

export function encodeForward(message: ForwardMessage): Uint8Array {
  switch (message.type) {
    case 'propose':
      return encode(types.propose, [message.batch, message.data.length], message.data);
    case 'change':
      return encode(types.change, [message.batch], [encodeChange(message.change)]);
    case 'appended':
      return encode(types.appended, [message.batch, message.firstIndex, message.term], []);
    case 'refused': {
      const texts = [message.code, message.message].map((text) => new TextEncoder().encode(text));
      return encode(types.refused, [message.batch], texts);
    }
    case 'settle':
    case 'settled':
      return encode(types[message.type], [message.index], []);
  }
}

/** Decodes a message. @throws Error when the bytes are invalid */
export function decodeForward(slab: Slab, bytes: Uint8Array): ForwardMessage {
  const reader = new VarintReader(bytes, 1);
  const message = read(slab, bytes[0], reader);
  if (reader.broken || !reader.atEnd)
    throw new Error(`a forwarded message of ${bytes.length} bytes does not end where it says`);
  return message;
}

function read(slab: Slab, type: number | undefined, reader: VarintReader): ForwardMessage {
  const batch = reader.varint();
  switch (type) {
    case types.settle:
      return { type: 'settle', index: logIndex(batch) };
    case types.settled:
      return { type: 'settled', index: logIndex(batch) };
    case types.propose: {
      const data: Uint8Array[] = [];
      for (let left = reader.varint(); left > 0 && !reader.broken; left--)
        data.push(slab.copyOf(reader.take(reader.varint())));
      return { type: 'propose', batch, data };
    }
    case types.change:
      return { type: 'change', batch, change: decodeChange(reader.take(reader.varint())) };
    case types.appended:
      return { type: 'appended', batch, firstIndex: reader.varint(), term: reader.varint() };
    case types.refused: {
      const [code, message] = [readText(reader), readText(reader)];
      const known = raftNodeErrorCodes.find((one) => one === code);
      return { type: 'refused', batch, code: known ?? 'RAFT_NODE_NOT_LEADER', message };
    }
    default:
      throw new Error(`a forwarded message begins with ${type}; this version knows 0 to 5`);
  }
}

function encodeChange({ members = [], nonVoters = [], ...change }: CheckedChange): Uint8Array {
  return joinBytes([encodeConfChangeV2(change), encodeChangeChecks({ members, nonVoters })]);
}

function decodeChange(bytes: Uint8Array): CheckedChange {
  const checks = decodeChangeChecks(bytes);
  return { ...decodeConfChangeV2(bytes), ...(checks.members.length + checks.nonVoters.length > 0 && checks) };
}

function readText(reader: VarintReader): string {
  return new TextDecoder().decode(reader.take(reader.varint()));
}

function encode(type: number, numbers: readonly number[], blobs: readonly Uint8Array[]): Uint8Array {
  let length = 1;
  for (const value of numbers) length += uvarintBytes(value);
  for (const blob of blobs) length += uvarintBytes(blob.length) + blob.length;
  const bytes = new Uint8Array(length);
  bytes[0] = type;
  let position = 1;
  for (const value of numbers) position = writeUvarint(bytes, position, value);
  for (const blob of blobs) {
    position = writeUvarint(bytes, position, blob.length);
    bytes.set(blob, position);
    position += blob.length;
  }
  return bytes;
}
