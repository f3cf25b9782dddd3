import { checkResult, conforms, is, type Rule } from '@streambus/runtime';
import type { AppendFrame, UnnumberedFrame } from './append-frame.ts';

/**
 * The header of a frame. One object is reused, so that walking a file allocates nothing.
 *
 * Invariants, checked by the log after every {@link FrameFormat.readHeader}:
 * 1. `sizeBytes` is at least the format's `headerBytes`.
 * 2. `firstOffset` < `nextOffset`, both from 0 to 2^53-1.
 */
export interface FrameHeader {
  /** Size of the whole frame, header included. */
  sizeBytes: number;
  /** The offset of the first record. */
  firstOffset: number;
  /** The offset after the last record. */
  nextOffset: number;
  /** The latest timestamp, as Unix time in milliseconds; -1 for none. */
  maxTimestampMs: number;
}

/**
 * How a log finds the frames in its bytes. The log interprets nothing else.
 *
 * Except for {@link correct} and {@link mend}, a format is pure: the same bytes give the same result, and invalid
 * bytes do not throw.
 */
export interface FrameFormat {
  /** The name of the format. It is stored in the checkpoint, so that a log cannot be opened with another format. */
  readonly name: string;
  /** The number of bytes that {@link readHeader} needs. No frame is shorter. */
  readonly headerBytes: number;
  /**
   * Reads the header of the frame at `position`. At least {@link headerBytes} are available; the rest of the frame
   * may be missing.
   *
   * @param into - filled if the result is true
   * @returns false if no frame can start with these bytes
   */
  readHeader(bytes: Uint8Array, position: number, into: FrameHeader): boolean;
  /**
   * Whether the checksum of a whole frame is right.
   *
   * @param position - the start of the frame
   * @param sizeBytes - the size from {@link readHeader}; all of these bytes are available
   */
  verify(bytes: Uint8Array, position: number, sizeBytes: number): boolean;
  /**
   * Whether these bytes would be one valid frame if the size in their header were their length. Recovery uses it to
   * distinguish a damaged size from a torn frame whose payload contains frames. Without it, both count as damage.
   */
  verifyResized?(bytes: Uint8Array): boolean;
  /**
   * Corrects fields that the checksum does not cover, in place, in a whole frame that was read from disk. Called
   * before the frame is returned to a reader, but not during recovery.
   */
  correct?(bytes: Uint8Array, position: number): void;
  /**
   * Whether a valid frame can be sent to readers directly from its file: {@link correct} would not change it, and it
   * has a record for each of its offsets. By default no frame is sendable.
   */
  isSendable?(bytes: Uint8Array, position: number): boolean;
  /**
   * Restores the header of an invalid frame in place, where the disk may have changed fields that the checksum does
   * not cover. The log writes the header back if the frame is valid afterwards.
   *
   * @param bytes - start with the frame and may continue after it
   * @param firstOffset - the offset that the frame must have
   * @returns whether anything was restored
   */
  mend?(bytes: Uint8Array, firstOffset: number): boolean;
  /** Encodes a frame that begins at an offset. Without it, `append` takes encoded frames only. */
  encode?(frame: UnnumberedFrame & { readonly firstOffset: number }): AppendFrame;
}

export const isFrameFormat: Rule = [
  (value) => {
    if (!conforms(value, is.object)) return false;
    const { name, headerBytes, readHeader, verify, verifyResized, correct, isSendable, mend, encode } =
      value as FrameFormat;
    return (
      typeof name === 'string' &&
      Number.isSafeInteger(headerBytes) &&
      headerBytes > 0 &&
      [readHeader, verify].every((each) => conforms(each, is.function)) &&
      [verifyResized, correct, isSendable, mend, encode].every((each) => conforms(each, is.optional(is.function)))
    );
  },
  'a FrameFormat with name, headerBytes, readHeader and verify',
];

/** Recovery truncates what a format calls invalid, so a missing result must not count as false. @throws TypeError */
export function verdict(callback: string, result: boolean): boolean {
  return typeof result === 'boolean' ? result : checkResult(callback, result, is.boolean);
}

/** Whether a valid frame can be sent from its file. */
export function isSendableFrame(format: FrameFormat, bytes: Uint8Array, position: number): boolean {
  return format.isSendable !== undefined && verdict('format.isSendable', format.isSendable(bytes, position));
}

const isAnything: Rule = [() => true, 'without waiting'];

export function correctFrame(format: FrameFormat, bytes: Uint8Array, position: number): void {
  const result = format.correct?.(bytes, position);
  if (result !== undefined) checkResult('format.correct', result, isAnything);
}

/** Whether the checksum of a whole frame is right. */
export function verifyFrame(format: FrameFormat, bytes: Uint8Array, position: number, sizeBytes: number): boolean {
  return verdict('format.verify', format.verify(bytes, position, sizeBytes));
}

export function createFrameHeader(): FrameHeader {
  return { sizeBytes: 0, firstOffset: 0, nextOffset: 0, maxTimestampMs: -1 };
}

/** Reads a header and checks the invariants of {@link FrameHeader}. */
export function readFrameHeader(format: FrameFormat, bytes: Uint8Array, position: number, into: FrameHeader): boolean {
  return (
    verdict('format.readHeader', format.readHeader(bytes, position, into)) &&
    into.sizeBytes >= format.headerBytes &&
    into.firstOffset >= 0 &&
    into.firstOffset < into.nextOffset &&
    Number.isSafeInteger(into.nextOffset)
  );
}
