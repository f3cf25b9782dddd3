import { assert, checkArgument, is } from '@streambus/runtime';
import { createFrameHeader, type FrameFormat, isFrameFormat, readFrameHeader } from './frame-format.ts';

const arrayOfBytes = is.arrayOf(is.bytes);

/** One whole frame. */
export interface FrameView {
  readonly bytes: Uint8Array;
  readonly firstOffset: number;
  readonly nextOffset: number;
  readonly maxTimestampMs: number;
}

/**
 * Iterates over the frames in the chunks that `read` returned, in order.
 *
 * A frame in a single chunk is a view of it; a frame that spans several chunks is copied.
 */
export function* framesIn(format: FrameFormat, chunks: readonly Uint8Array[]): Generator<FrameView, void, void> {
  checkArgument('format', format, isFrameFormat);
  checkArgument('chunks', chunks, arrayOfBytes);
  const header = createFrameHeader();
  const pieces = chunks.filter((chunk) => chunk.length > 0);
  let next = 0;
  let bytes = new Uint8Array(0);
  let position = 0;
  const need = (count: number): void => {
    while (bytes.length - position < count) {
      const chunk = pieces[next++];
      assert(chunk !== undefined, 'the pieces end inside a frame');
      bytes = position === bytes.length ? (chunk as Uint8Array<ArrayBuffer>) : joined(bytes.subarray(position), chunk);
      position = 0;
    }
  };
  while (position < bytes.length || next < pieces.length) {
    need(format.headerBytes);
    assert(
      readFrameHeader(format, bytes, position, header),
      `the pieces hold no ${format.name} frame where one must begin`,
    );
    const { sizeBytes, firstOffset, nextOffset, maxTimestampMs } = header;
    need(sizeBytes);
    yield { bytes: bytes.subarray(position, position + sizeBytes), firstOffset, nextOffset, maxTimestampMs };
    position += sizeBytes;
  }
}

function joined(head: Uint8Array, tail: Uint8Array): Uint8Array<ArrayBuffer> {
  const both = new Uint8Array(head.length + tail.length);
  both.set(head);
  both.set(tail, head.length);
  return both;
}
