import { KafkaError } from '@streambus/kafka';

const lengthBytes = 4;
const firstCapacityBytes = 512;

/**
 * Bytes of a connection that are cut into frames one at a time, because the frames after authentication can be
 * larger than those before it. Memory grows with the received bytes, not with the length that a frame announces.
 */
export class ReceivedBytes {
  readonly #maxFrameBytes: number;
  #bytes = new Uint8Array();
  #length = 0;

  constructor(maxFrameBytes: number) {
    this.#maxFrameBytes = maxFrameBytes;
  }

  /** Bytes that are allocated. */
  get capacityBytes(): number {
    return this.#bytes.length;
  }

  add(chunk: Uint8Array): void {
    const length = this.#length + chunk.length;
    if (length > this.#bytes.length) {
      const grown = new Uint8Array(Math.max(length, this.#bytes.length * 2, firstCapacityBytes));
      grown.set(this.#bytes.subarray(0, this.#length));
      this.#bytes = grown;
    }
    this.#bytes.set(chunk, this.#length);
    this.#length = length;
  }

  /**
   * Returns the next frame without its length, or undefined if it is not complete.
   *
   * @throws KafkaError `KAFKA_FRAME_TOO_LARGE`, or `KAFKA_MALFORMED` for a negative length
   */
  takeFrame(): Uint8Array | undefined {
    if (this.#length < lengthBytes) return undefined;
    const length = new DataView(this.#bytes.buffer).getInt32(0);
    if (length < 0) throw new KafkaError('KAFKA_MALFORMED', `frame length is ${length}; it must be at least 0`);
    if (length > this.#maxFrameBytes) {
      const limit = `the limit before authentication is ${this.#maxFrameBytes} bytes`;
      throw new KafkaError('KAFKA_FRAME_TOO_LARGE', `frame length is ${length}; ${limit}`);
    }
    const end = lengthBytes + length;
    if (this.#length < end) return undefined;
    const frame = this.#bytes.slice(lengthBytes, end);
    const rest = this.takeAll().subarray(end);
    if (rest.length > 0) this.add(rest);
    return frame;
  }

  /** Removes and returns all bytes that were not yet taken as frames. */
  takeAll(): Uint8Array {
    const all = this.#bytes.subarray(0, this.#length);
    this.#bytes = new Uint8Array();
    this.#length = 0;
    return all;
  }
}
