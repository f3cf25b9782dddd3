import { RecentMinimum } from './recent-minimum.ts';

/** The minimum window. Any cluster network delivers at least this much in three milliseconds. */
const minWindowBytes = 256 * 1024;
const initialWindowBytes = 1024 * 1024;
export const maxWindowBytes: number = 16 * 1024 * 1024;

/** Target for the queueing delay, on top of the network's base delay. */
const maxQueueingMs = 3;

/** Writes within this time share one time stamp. */
const markEveryMs = 1;

/** Number of time stamps to keep, enough for a round trip of half a second. For older bytes the delay is unknown. */
const maxMarks = 512;

/**
 * Growth of the window after its first reduction, as a share of the acknowledged bytes: an eighth per round trip.
 * Before that it doubles, to find the capacity quickly. Continued doubling would fill the buffers again and again, and
 * delay other messages.
 */
const laterGrowth = 1 / 8;

/**
 * Limits the bytes in flight: sent, and not yet acknowledged by the peer.
 *
 * Urgent messages cannot overtake data in the system's buffers, which can grow to megabytes. So the window limits them
 * to what the network delivers in a few milliseconds. It grows while data arrive without additional delay, and shrinks
 * when they begin to wait. This is the idea of LEDBAT (RFC 6817) and TCP Vegas, applied where priorities are known. A
 * busy receiver delays its acknowledgements, which reduces the window in the same way.
 */
export class FlightWindow {
  #windowBytes = initialWindowBytes;
  #sentBytes = 0;
  #acknowledgedBytes = 0;
  /** Whether sending was limited by the window since the last acknowledgement. */
  #wasLimit = false;
  #growth = 1;
  /**
   * The window is not reduced again until these bytes, which were in flight at the last reduction, are acknowledged.
   */
  #noCutUntilBytes = 0;
  readonly #baseDelayMs = new RecentMinimum();
  readonly #markBytes: number[] = [];
  readonly #markTimesMs: number[] = [];
  /** Bytes up to this position have no time stamp any more. */
  #forgottenBytes = 0;

  get windowBytes(): number {
    return this.#windowBytes;
  }

  get inflightBytes(): number {
    return this.#sentBytes - this.#acknowledgedBytes;
  }

  get sentBytes(): number {
    return this.#sentBytes;
  }

  /** Bytes that may be sent now. If the caller has more, it waits for an acknowledgement. */
  room(): number {
    const room = this.#windowBytes - this.inflightBytes;
    if (room <= 0) this.#wasLimit = true;
    return room;
  }

  sent(bytes: number, nowMs: number): void {
    this.#sentBytes += bytes;
    const last = this.#markBytes.length - 1;
    if (last >= 0 && nowMs - (this.#markTimesMs[last] as number) < markEveryMs) {
      this.#markBytes[last] = this.#sentBytes;
      return;
    }
    this.#markBytes.push(this.#sentBytes);
    this.#markTimesMs.push(nowMs);
    if (this.#markBytes.length > maxMarks) this.#forgetMarks(1);
  }

  /**
   * @param totalBytes - since the start of the connection; not less than before and not more than was sent
   * @returns the delay of the last acknowledged byte, if it is known
   */
  acknowledged(totalBytes: number, nowMs: number): number | undefined {
    const gainedBytes = totalBytes - this.#acknowledgedBytes;
    this.#acknowledgedBytes = totalBytes;
    // No new bytes, or their time stamp was dropped.
    if (gainedBytes === 0 || totalBytes <= this.#forgottenBytes) return undefined;
    const mark = this.#markBytes.findIndex((bytes) => bytes >= totalBytes);
    const delayMs = nowMs - (this.#markTimesMs[mark] as number);
    this.#forgetMarks(mark);
    this.#baseDelayMs.note(delayMs, nowMs);
    if (delayMs > this.#baseDelayMs.value + maxQueueingMs) this.#cut(totalBytes);
    else if (this.#wasLimit) this.#grow(gainedBytes);
    this.#wasLimit = false;
    return delayMs;
  }

  #grow(gainedBytes: number): void {
    this.#windowBytes = Math.min(maxWindowBytes, this.#windowBytes + Math.ceil(gainedBytes * this.#growth));
  }

  #cut(totalBytes: number): void {
    if (totalBytes < this.#noCutUntilBytes) return;
    this.#windowBytes = Math.max(minWindowBytes, Math.floor((this.#windowBytes * 3) / 4));
    this.#noCutUntilBytes = this.#sentBytes;
    this.#growth = laterGrowth;
  }

  #forgetMarks(count: number): void {
    if (count === 0) return;
    this.#forgottenBytes = this.#markBytes[count - 1] as number;
    this.#markBytes.splice(0, count);
    this.#markTimesMs.splice(0, count);
  }
}
