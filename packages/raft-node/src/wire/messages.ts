import {
  type Entry,
  EntryType,
  emptyBytes,
  logIndex,
  type Message,
  MessageType,
  nodeId,
  type Snapshot,
  type SnapshotMetadata,
  term,
} from '@streambus/raft';
import { Slab } from '../bytes/slab.ts';
import { decodeConfState, writeConfState } from './membership.ts';
import { FieldReader, FieldWriter, WireError } from './protobuf.ts';

/*
 * The field numbers are those of packages/codec/proto/raft.proto. `@streambus/codec` is not used, because it would
 * install protobufjs and the broker's metadata with every node. wire.test.ts compares the two.
 */

const messageTypes = new Set(Object.values(MessageType));
const entryTypes = new Set(Object.values(EntryType));

/** The core nests responses once. The limit keeps a peer from overflowing the stack. */
const maxDepth = 8;

/** Encoded messages live only until they are sent, so all groups can share their memory. */
const slab = new Slab();
const allocate = (length: number): Uint8Array => slab.allocate(length);

export function encodeMessage(message: Message): Uint8Array {
  const writer = new FieldWriter();
  writeMessage(writer, message);
  return writer.finish(allocate);
}

function writeMessage(writer: FieldWriter, message: Message): void {
  writer.number(1, message.type).number(2, message.to).number(3, message.from);
  writer.number(4, message.term).number(5, message.logTerm).number(6, message.index);
  for (const entry of message.entries) writer.message(7, entry, writeEntry);
  writer.number(8, message.commit);
  if (message.snapshot !== undefined) writer.message(9, message.snapshot, writeSnapshot);
  writer.number(10, Number(message.reject)).number(11, message.rejectHint);
  writer.bytes(12, message.context).number(13, message.vote);
  for (const response of message.responses) writer.message(14, response, writeMessage);
}

/** Entries and context are views of `bytes`. @throws WireError */
export function decodeMessage(bytes: Uint8Array): Message {
  return readMessage(bytes, 0);
}

function readMessage(bytes: Uint8Array, depth: number): Message {
  if (depth > maxDepth) throw new WireError('CODEC_MALFORMED', `responses are nested more than ${maxDepth} deep`);
  const entries: Entry[] = [];
  const responses: Message[] = [];
  const message: { -readonly [Name in keyof Message]: Message[Name] } = {
    type: 0,
    to: nodeId(0),
    from: nodeId(0),
    term: term(0),
    logTerm: term(0),
    index: logIndex(0),
    entries,
    commit: logIndex(0),
    vote: nodeId(0),
    snapshot: undefined,
    reject: false,
    rejectHint: logIndex(0),
    context: emptyBytes,
    responses,
  };
  for (const reader = new FieldReader(bytes); reader.next(); ) {
    switch (reader.field) {
      case 1:
        message.type = reader.oneOf(messageTypes, 'type of a message');
        break;
      case 2:
        message.to = nodeId(reader.number);
        break;
      case 3:
        message.from = nodeId(reader.number);
        break;
      case 4:
        message.term = term(reader.number);
        break;
      case 5:
        message.logTerm = term(reader.number);
        break;
      case 6:
        message.index = logIndex(reader.number);
        break;
      case 7:
        entries.push(decodeEntry(reader.bytes));
        break;
      case 8:
        message.commit = logIndex(reader.number);
        break;
      case 9:
        message.snapshot = decodeSnapshot(reader.bytes);
        break;
      case 10:
        message.reject = reader.number !== 0;
        break;
      case 11:
        message.rejectHint = logIndex(reader.number);
        break;
      case 12:
        message.context = reader.bytes;
        break;
      case 13:
        message.vote = nodeId(reader.number);
        break;
      case 14:
        responses.push(readMessage(reader.bytes, depth + 1));
        break;
    }
  }
  return message;
}

function writeEntry(writer: FieldWriter, entry: Entry): void {
  writer.number(1, entry.type).number(2, entry.term).number(3, entry.index).bytes(4, entry.data);
}

function decodeEntry(bytes: Uint8Array): Entry {
  const entry = { term: term(0), index: logIndex(0), type: EntryType.normal as EntryType, data: emptyBytes };
  for (const reader = new FieldReader(bytes); reader.next(); ) {
    if (reader.field === 1) entry.type = reader.oneOf(entryTypes, 'type of an entry');
    else if (reader.field === 2) entry.term = term(reader.number);
    else if (reader.field === 3) entry.index = logIndex(reader.number);
    else if (reader.field === 4) entry.data = reader.bytes;
  }
  return entry;
}

function writeSnapshot(writer: FieldWriter, { data, metadata }: Snapshot): void {
  writer.bytes(1, data).message(2, metadata, writeSnapshotMetadata);
}

function decodeSnapshot(bytes: Uint8Array): Snapshot {
  let [data, metadata] = [emptyBytes, emptyBytes];
  for (const reader = new FieldReader(bytes); reader.next(); ) {
    if (reader.field === 1) data = reader.bytes;
    else if (reader.field === 2) metadata = reader.bytes;
  }
  return { data, metadata: decodeSnapshotMetadata(metadata) };
}

export function encodeSnapshotMetadata(metadata: SnapshotMetadata): Uint8Array {
  const writer = new FieldWriter();
  writeSnapshotMetadata(writer, metadata);
  return writer.finish();
}

function writeSnapshotMetadata(writer: FieldWriter, metadata: SnapshotMetadata): void {
  writer.message(1, metadata.confState, writeConfState).number(2, metadata.index).number(3, metadata.term);
}

/** @throws WireError */
export function decodeSnapshotMetadata(bytes: Uint8Array): SnapshotMetadata {
  const position = { index: logIndex(0), term: term(0) };
  let members = emptyBytes;
  for (const reader = new FieldReader(bytes); reader.next(); ) {
    if (reader.field === 1) members = reader.bytes;
    else if (reader.field === 2) position.index = logIndex(reader.number);
    else if (reader.field === 3) position.term = term(reader.number);
  }
  return { confState: decodeConfState(members), ...position };
}
