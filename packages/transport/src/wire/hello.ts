import { requireBytes, type SocketAddress } from '@streambus/runtime';
import { type RefusalReason, refusalReasons } from '../api/reasons.ts';
import { FieldReader, FieldWriter } from './byte-cursor.ts';
import { ProtocolViolation } from './protocol-violation.ts';

/** The first message of each side; see docs/internals/formats/transport.md. */
export interface Hello {
  /** The protocol versions that the sender supports. */
  readonly minVersion: number;
  readonly maxVersion: number;
  readonly clusterId: string;
  readonly nodeId: number;
  /** The node that the sender expects at the other end. */
  readonly meantNodeId: number;
  readonly incarnation: number;
  /**
   * Random for each process, 8 bytes. It distinguishes a process that dials again from another process with the same id
   * and incarnation.
   */
  readonly instance: Uint8Array;
  readonly features: number;
  readonly maxMessageBytes: number;
  /** The sender of this hello closes the connection if it receives nothing for this long. */
  readonly idleTimeoutMs: number;
  /** Their index in this list is the channel number in frames. */
  readonly channelNames: readonly string[];
  /** Whether the sender understands the frames `pause` and `resume`. Version 0.1.0 does not. */
  readonly canPause?: true;
  /**
   * Whether the sender reads carriers although it has none, and ignores a channel that it lacks if it has some. Up to
   * 0.4.0, both end the connection.
   */
  readonly takesUnlisted?: true;
  /** Where peers reach the sender, if it is in its own list of peers. */
  readonly address?: SocketAddress;
}

/** Sent instead of a hello: the reason for a refusal. */
export interface Refusal {
  readonly reason: RefusalReason;
  /** A message for the peer's log, at most 255 bytes. */
  readonly detail: string;
}

/** A handshake message. `question` and `answer` carry bytes of the application, for nodes that are not peers yet. */
export type Handshake =
  | { readonly type: 'hello'; readonly hello: Hello }
  | { readonly type: 'refusal'; readonly refusal: Refusal }
  | { readonly type: 'question' | 'answer'; readonly content: Uint8Array };

/** The protocol version of this implementation. */
export const protocolVersion = 1;

/** The first byte of a handshake message, which no frame starts with. */
export const handshakeFirstByte = 0x53;

const magic = Uint8Array.of(handshakeFirstByte, 0x42, 0x54, 0x50); // SBTP
const types = { hello: 1, refusal: 2, question: 3, answer: 4 } as const;

const knownTypes: readonly number[] = Object.values(types);

/** The first bytes of TLS records of type handshake and alert (RFC 8446 section 5.1). */
const tlsFirstBytes: readonly number[] = [0x16, 0x15];

/** Magic, type, and length of the body in two bytes. This part is the same in all protocol versions. */
export const handshakeHeaderBytes = 7;

/**
 * Largest body: enough for 64 channels with names of the largest length. It also limits one-off requests and
 * responses.
 */
export const maxBodyBytes = 8192;

const instanceBytes = 8;
const maxDetailBytes = 255;
const maxHostBytes = 255;
const maxChannels = 64;
/** Bits of the capabilities, an optional byte after the channels of a hello. */
const pauseCapability = 1;
const addressCapability = 2;
const unlistedCapability = 4;

export function encodeHello(hello: Hello): Uint8Array {
  const body = new FieldWriter()
    .byte(hello.minVersion)
    .byte(hello.maxVersion)
    .text(hello.clusterId)
    .counter(hello.nodeId)
    .counter(hello.meantNodeId)
    .counter(hello.incarnation)
    .raw(hello.instance)
    .uint32(hello.features)
    .uint32(hello.maxMessageBytes)
    .uint32(hello.idleTimeoutMs)
    .byte(hello.channelNames.length);
  for (const name of hello.channelNames) body.text(name);
  const capabilities =
    (hello.canPause ? pauseCapability : 0) |
    (hello.address === undefined ? 0 : addressCapability) |
    (hello.takesUnlisted ? unlistedCapability : 0);
  if (capabilities !== 0) body.byte(capabilities);
  if (hello.address !== undefined) body.text(clip(hello.address.host, maxHostBytes)).uint32(hello.address.port);
  return withHeader(types.hello, body.bytes());
}

export function encodeRefusal(refusal: Refusal): Uint8Array {
  const body = new FieldWriter()
    .byte(refusalReasons.indexOf(refusal.reason) + 1)
    .text(clip(refusal.detail, maxDetailBytes));
  return withHeader(types.refusal, body.bytes());
}

/** Encodes a one-off request or response of at most {@link maxBodyBytes}. */
export function encodeContent(type: 'question' | 'answer', content: Uint8Array): Uint8Array {
  return withHeader(types[type], content);
}

/**
 * Decodes a handshake message at the start of the received data.
 *
 * @returns the message and its length; undefined while it is incomplete
 * @throws ProtocolViolation as soon as the data cannot be a handshake message, without waiting for more
 */
export function decodeHandshake(bytes: Uint8Array): { handshake: Handshake; length: number } | undefined {
  const type = bytes[4];
  // Until the last byte of the length has arrived, this is its lowest possible value.
  const bodyBytes = ((bytes[5] ?? 0) << 8) | (bytes[6] ?? 0);
  checkHeader(bytes, type, bodyBytes);
  if (bytes.length < handshakeHeaderBytes) return undefined;
  const length = handshakeHeaderBytes + bodyBytes;
  if (bytes.length < length) return undefined;
  return { handshake: decodeBody(type, bytes.subarray(handshakeHeaderBytes, length)), length };
}

/**
 * Identifies the dialling node, for proxies between nodes.
 *
 * @param bytes - the data received so far on a connection
 * @returns undefined while there are too few bytes; `stranger` for a connection that is not from a node, or only sends
 *   a one-off request
 */
export function readDialler(bytes: Uint8Array): number | 'stranger' | undefined {
  requireBytes(bytes, 'bytes');
  try {
    const decoded = decodeHandshake(bytes);
    if (decoded === undefined) return undefined;
    return decoded.handshake.type === 'hello' ? decoded.handshake.hello.nodeId : 'stranger';
  } catch {
    return 'stranger';
  }
}

function decodeBody(type: number | undefined, body: Uint8Array): Handshake {
  // Copied, because the caller may keep them.
  if (type === types.question) return { type: 'question', content: Uint8Array.from(body) };
  if (type === types.answer) return { type: 'answer', content: Uint8Array.from(body) };
  const fields = new FieldReader(body);
  if (type === types.refusal) return { type: 'refusal', refusal: decodeRefusal(fields) };
  return { type: 'hello', hello: decodeHello(fields) };
}

function checkHeader(bytes: Uint8Array, type: number | undefined, bodyBytes: number): void {
  for (let at = 0; at < Math.min(magic.length, bytes.length); at++) {
    if (bytes[at] !== magic[at]) throw foreignProtocol(bytes);
  }
  if (type !== undefined && !knownTypes.includes(type)) {
    throw new ProtocolViolation(`a handshake of type ${type}`);
  }
  if (bodyBytes > maxBodyBytes) {
    throw new ProtocolViolation(`a handshake of ${bodyBytes} bytes; at most ${maxBodyBytes} are allowed`);
  }
}

function foreignProtocol(bytes: Uint8Array): ProtocolViolation {
  const isTls = tlsFirstBytes.includes(bytes[0] as number);
  return new ProtocolViolation(
    isTls
      ? 'the connection begins as TLS does, which is not used here'
      : 'the connection does not begin with the magic number',
  );
}

function decodeHello(body: FieldReader): Hello {
  const minVersion = body.byte();
  const maxVersion = body.byte();
  // Other protocol versions may change the remaining fields, and the version check does not need them.
  if (minVersion > protocolVersion || maxVersion < protocolVersion) return foreignHello(minVersion, maxVersion);
  const fields = {
    minVersion,
    maxVersion,
    clusterId: body.text('the cluster id'),
    nodeId: body.counter('the node id'),
    meantNodeId: body.counter('the meant node id'),
    incarnation: body.counter('the incarnation'),
    // Copied, because a view would keep the network buffer for the life of the connection.
    instance: Uint8Array.from(body.raw(instanceBytes)),
    features: body.uint32(),
    maxMessageBytes: body.uint32(),
    idleTimeoutMs: body.uint32(),
  };
  if (fields.maxMessageBytes < 1) throw new ProtocolViolation('maxMessageBytes is 0');
  if (fields.idleTimeoutMs < 1) throw new ProtocolViolation('idleTimeoutMs is 0');
  const hello = { ...fields, channelNames: decodeChannelNames(body) };
  const capabilities = body.isAtEnd ? 0 : body.byte();
  return {
    ...hello,
    ...((capabilities & pauseCapability) !== 0 && { canPause: true }),
    ...((capabilities & unlistedCapability) !== 0 && { takesUnlisted: true }),
    ...((capabilities & addressCapability) !== 0 && { address: { host: body.text('the host'), port: body.uint32() } }),
  };
}

function decodeChannelNames(body: FieldReader): readonly string[] {
  const count = body.byte();
  if (count > maxChannels) throw new ProtocolViolation(`${count} channels; at most ${maxChannels} are allowed`);
  const names = Array.from({ length: count }, () => body.text('a channel name'));
  if (new Set(names).size < count) throw new ProtocolViolation('two channels have the same name');
  return names;
}

function foreignHello(minVersion: number, maxVersion: number): Hello {
  return {
    minVersion,
    maxVersion,
    clusterId: '',
    nodeId: 0,
    meantNodeId: 0,
    incarnation: 0,
    instance: new Uint8Array(instanceBytes),
    features: 0,
    maxMessageBytes: 1,
    idleTimeoutMs: 1,
    channelNames: [],
  };
}

function decodeRefusal(body: FieldReader): Refusal {
  const code = body.byte();
  const detail = body.text('the detail of a refusal');
  const reason = refusalReasons[code - 1];
  // Later versions may have additional reasons.
  return reason === undefined ? { reason: 'malformed', detail: `reason ${code}: ${detail}` } : { reason, detail };
}

function withHeader(type: number, body: Uint8Array): Uint8Array {
  return Buffer.concat([magic, Uint8Array.of(type, body.length >>> 8, body.length), body]);
}

/** The longest prefix with at most this many bytes, without splitting a character. */
function clip(text: string, maxBytes: number): string {
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(maxBytes));
  return text.slice(0, read);
}
