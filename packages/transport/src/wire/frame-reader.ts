import { takeMemory } from '@streambus/runtime';
import { maxChannelNameBytes } from '../api/channel.ts';
import {
  carriesMessage,
  counterBytes,
  frameHeaderBytes,
  frameKind,
  goodbyeBytes,
  maxChunkBytes,
  messageLengthBytes,
  readCounter,
  readUint32,
} from './frame.ts';
import { ProtocolViolation } from './protocol-violation.ts';

/** Callbacks for frames, in the order in which they arrive. */
export interface FrameSink {
  /** @param bytes - a separate buffer, which the receiver may keep */
  onMessage(channel: number, bytes: Uint8Array): void;
  onPing(token: number): void;
  onPong(token: number): void;
  onAcknowledge(receivedBytes: number): void;
  onGoodbye(reasonCode: number): void;
  onPause(channelName: string, isPaused: boolean): void;
}

export interface FrameReaderOptions {
  /** The number of channels of the sender. A higher channel number is a violation. */
  readonly channelCount: number;
  /**
   * Whether this node has the channel. Messages on other channels are protocol violations too, so that this node's own
   * channels bound the memory that a sender can use. Default: all.
   */
  readonly isReceived?: (channel: number) => boolean;
  readonly maxMessageBytes: number;
  /** Whether the sender has announced `pause` and `resume`. Otherwise they are violations. */
  readonly canPause?: boolean;
  /** Whether the sink passes the messages of a channel to `returnMemory`. Default: false. */
  readonly reusesMemory?: (channel: number) => boolean;
}

/** A message whose chunks have not all arrived. */
interface PartialMessage {
  readonly bytes: Uint8Array;
  filled: number;
}

/** The largest part of a frame before its payload: a header and the length of the message. */
const maxPrefixBytes = frameHeaderBytes + messageLengthBytes;

const nothing = new Uint8Array(0);

/**
 * Splits the received data into frames, and joins chunks to messages. It keeps at most one incomplete message per
 * channel, and checks its length before it allocates memory.
 */
export class FrameReader {
  readonly #sink: FrameSink;
  readonly #options: FrameReaderOptions;
  /** The start of a frame whose header is incomplete. */
  readonly #prefix: Uint8Array = new Uint8Array(maxPrefixBytes);
  #prefixFilled = 0;
  /** The kind of the frame whose payload is being read; 0 between frames. */
  #kind = 0;
  #channel = 0;
  #payloadLeft = 0;
  #frameBytes = 0;
  #target: Uint8Array = nothing;
  #targetFilled = 0;
  readonly #partial: (PartialMessage | undefined)[];
  #messageFrameBytes = 0;
  #stopped = false;

  constructor(sink: FrameSink, options: FrameReaderOptions) {
    this.#sink = sink;
    this.#options = options;
    this.#partial = new Array<PartialMessage | undefined>(options.channelCount).fill(undefined);
  }

  /** Bytes of complete frames with messages, including headers. */
  get messageFrameBytes(): number {
    return this.#messageFrameBytes;
  }

  /** Ends all callbacks. */
  stop(): void {
    this.#stopped = true;
    this.#partial.fill(undefined);
    this.#target = nothing;
  }

  /**
   * The chunk can be overwritten after the call.
   *
   * @throws ProtocolViolation. Do not read any more afterwards
   */
  read(chunk: Uint8Array): void {
    let at = 0;
    while (at < chunk.length && !this.#stopped) {
      at = this.#kind === 0 ? this.#readPrefix(chunk, at) : this.#readPayload(chunk, at);
    }
  }

  /** Starts a frame. If the chunk has the whole header, it is read from there directly. */
  #readPrefix(chunk: Uint8Array, at: number): number {
    if (this.#prefixFilled === 0 && chunk.length - at >= maxPrefixBytes) return this.#begin(chunk, at, chunk);
    let position = at;
    do {
      this.#prefix[this.#prefixFilled++] = chunk[position++] as number;
    } while (position < chunk.length && this.#prefixFilled < prefixLength(this.#prefix[0] as number));
    if (this.#prefixFilled < prefixLength(this.#prefix[0] as number)) return position;
    this.#prefixFilled = 0;
    this.#begin(this.#prefix, 0, undefined);
    return position;
  }

  /** @returns the position of the payload, or of the next frame if this one had a whole message in `chunk` */
  #begin(source: Uint8Array, at: number, chunk: Uint8Array | undefined): number {
    const kind = source[at] as number;
    const channel = source[at + 1] as number;
    const length = ((source[at + 2] as number) << 16) | ((source[at + 3] as number) << 8) | (source[at + 4] as number);
    this.#check(kind, channel, length);
    const payloadAt = at + frameHeaderBytes;
    if (kind === frameKind.message && chunk !== undefined && payloadAt + length <= chunk.length) {
      this.#messageFrameBytes += frameHeaderBytes + length;
      const message = this.#allocate(channel, length);
      message.set(chunk.subarray(payloadAt, payloadAt + length));
      this.#sink.onMessage(channel, message);
      return payloadAt + length;
    }
    this.#kind = kind;
    this.#channel = channel;
    this.#payloadLeft = length;
    this.#frameBytes = frameHeaderBytes + length;
    if (kind === frameKind.firstChunk) {
      this.#beginMessage(channel, readUint32(source, payloadAt), length);
      return payloadAt + messageLengthBytes;
    }
    if (kind === frameKind.nextChunk) this.#continueMessage(channel, length);
    else {
      this.#target = length === 0 ? nothing : this.#allocate(channel, length);
      this.#targetFilled = 0;
      if (length === 0) this.#finish();
    }
    return payloadAt;
  }

  #check(kind: number, channel: number, length: number): void {
    if (carriesMessage(kind)) {
      if (channel >= this.#options.channelCount) {
        throw new ProtocolViolation(`channel ${channel} of ${this.#options.channelCount}`);
      }
      if (this.#options.isReceived?.(channel) === false) {
        throw new ProtocolViolation(`channel ${channel}, which this node does not have`);
      }
      const largest = kind === frameKind.firstChunk ? maxChunkBytes + messageLengthBytes : maxChunkBytes;
      if (length > largest) throw new ProtocolViolation(`a frame of ${length} bytes; at most ${largest} are allowed`);
      if (kind === frameKind.message && length > this.#options.maxMessageBytes) throw this.#tooLarge(length);
      if (kind === frameKind.message && this.#partial[channel] !== undefined) {
        throw new ProtocolViolation(`a message within a message of channel ${channel}`);
      }
      return;
    }
    if (this.#options.canPause === true && (kind === frameKind.pause || kind === frameKind.resume)) {
      if (length < 1 || length > maxChannelNameBytes) throw new ProtocolViolation(`a channel name of ${length} bytes`);
      return;
    }
    const expected = controlLengths[kind];
    if (expected === undefined) throw new ProtocolViolation(`a frame of kind ${kind}`);
    if (length !== expected)
      throw new ProtocolViolation(`a frame of kind ${kind} with ${length} bytes, not ${expected}`);
  }

  #beginMessage(channel: number, messageBytes: number, length: number): void {
    if (this.#partial[channel] !== undefined) {
      throw new ProtocolViolation(`a message within a message of channel ${channel}`);
    }
    if (messageBytes > this.#options.maxMessageBytes) throw this.#tooLarge(messageBytes);
    const chunkBytes = length - messageLengthBytes;
    // This also ensures that a message in chunks is longer than one chunk, so that no memory is allocated for an empty
    // frame.
    if (chunkBytes < 1 || chunkBytes >= messageBytes) {
      throw new ProtocolViolation(`a first chunk of ${chunkBytes} bytes for a message of ${messageBytes}`);
    }
    const bytes =
      this.#options.reusesMemory?.(channel) === true ? takeMemory(messageBytes) : Buffer.allocUnsafeSlow(messageBytes);
    const partial = { bytes, filled: 0 };
    this.#partial[channel] = partial;
    this.#target = partial.bytes;
    this.#targetFilled = 0;
    this.#payloadLeft = chunkBytes;
  }

  #allocate(channel: number, length: number): Uint8Array {
    if (this.#options.reusesMemory?.(channel) === true) return takeMemory(length);
    return Buffer.allocUnsafe(length);
  }

  #continueMessage(channel: number, length: number): void {
    const partial = this.#partial[channel];
    if (partial === undefined) throw new ProtocolViolation(`a next chunk without a first one on channel ${channel}`);
    if (length < 1 || partial.filled + length > partial.bytes.length) {
      throw new ProtocolViolation(
        `a chunk of ${length} bytes where ${partial.bytes.length - partial.filled} are left of the message`,
      );
    }
    this.#target = partial.bytes;
    this.#targetFilled = partial.filled;
  }

  #readPayload(chunk: Uint8Array, at: number): number {
    const part = Math.min(this.#payloadLeft, chunk.length - at);
    this.#target.set(part === chunk.length ? chunk : chunk.subarray(at, at + part), this.#targetFilled);
    this.#targetFilled += part;
    this.#payloadLeft -= part;
    if (this.#payloadLeft === 0) this.#finish();
    return at + part;
  }

  #finish(): void {
    const kind = this.#kind;
    const target = this.#target;
    this.#kind = 0;
    this.#target = nothing;
    if (carriesMessage(kind)) this.#messageFrameBytes += this.#frameBytes;
    if (kind === frameKind.message) this.#sink.onMessage(this.#channel, target);
    else if (carriesMessage(kind)) this.#finishChunk();
    else this.#control(kind, target);
  }

  #finishChunk(): void {
    const partial = this.#partial[this.#channel];
    if (partial === undefined) return;
    partial.filled = this.#targetFilled;
    if (partial.filled < partial.bytes.length) return;
    this.#partial[this.#channel] = undefined;
    this.#sink.onMessage(this.#channel, partial.bytes);
  }

  #control(kind: number, payload: Uint8Array): void {
    if (kind === frameKind.ping) this.#sink.onPing(readCounter(payload, 0));
    else if (kind === frameKind.pong) this.#sink.onPong(readCounter(payload, 0));
    else if (kind === frameKind.acknowledge) this.#sink.onAcknowledge(readCounter(payload, 0));
    else if (kind === frameKind.goodbye) this.#sink.onGoodbye(payload[0] as number);
    else this.#sink.onPause(Buffer.from(payload).toString(), kind === frameKind.pause);
  }

  #tooLarge(bytes: number): ProtocolViolation {
    return new ProtocolViolation(`a message of ${bytes} bytes; at most ${this.#options.maxMessageBytes} are allowed`);
  }
}

const controlLengths: Readonly<Record<number, number>> = {
  [frameKind.ping]: counterBytes,
  [frameKind.pong]: counterBytes,
  [frameKind.acknowledge]: counterBytes,
  [frameKind.goodbye]: goodbyeBytes,
};

function prefixLength(kind: number): number {
  return kind === frameKind.firstChunk ? maxPrefixBytes : frameHeaderBytes;
}
