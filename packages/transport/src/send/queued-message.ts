import { checkResult, is, requireBytes } from '@streambus/runtime';
import type { Codec } from '../api/channel.ts';
import type { WriteBatch } from './write-batch.ts';

/** An encoded message, in one piece or in several. */
export type QueuedMessage = Uint8Array | ChunkedMessage;

interface ChunkedMessage {
  readonly length: number;
  readonly chunks: readonly Uint8Array[];
}

/** Encodes a message, without joining its pieces if the codec has several. */
export function encodeMessage<Message>(codec: Codec<Message>, message: Message): QueuedMessage {
  if (codec.encodeChunks === undefined) return encodeWhole(codec, message);
  const chunks = checkResult('codec.encodeChunks', codec.encodeChunks(message), is.array);
  for (const chunk of chunks) requireBytes(chunk, 'a piece of the encoded message');
  return fromChunks(chunks);
}

export function fromChunks(chunks: readonly Uint8Array[]): QueuedMessage {
  return { chunks, length: chunks.reduce((sum, { length }) => sum + length, 0) };
}

/** Encodes a message in one piece. @throws TypeError if the codec does not return bytes */
export function encodeWhole<Message>(codec: Codec<Message>, message: Message): Uint8Array {
  const bytes = codec.encode(message);
  // The rejection of an asynchronous codec must not end the process as well.
  if (bytes instanceof Promise) checkResult('codec.encode', bytes, is.bytes);
  requireBytes(bytes, 'the encoded message');
  return bytes;
}

/** Appends the bytes from `from` to `to` of a message. */
export function appendPart(batch: WriteBatch, message: QueuedMessage, from: number, to: number): void {
  let start = 0;
  for (const chunk of 'chunks' in message ? message.chunks : [message]) {
    const end = start + chunk.length;
    if (end > from) {
      const isWhole = start >= from && end <= to;
      batch.append(isWhole ? chunk : chunk.subarray(Math.max(0, from - start), Math.min(chunk.length, to - start)));
    }
    if (end >= to) return;
    start = end;
  }
}
