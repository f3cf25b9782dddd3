import { alignedDelayMs, type Clock, reportIfProgrammingError, type Timer } from '@streambus/runtime';
import {
  decodeLeaderMessage,
  encodeFollowerMessage,
  type LeaderMessage,
  type StreamedRecords,
  type StreamProgress,
  type StreamStart,
} from '../fetch/stream-messages.ts';
import type { FollowedSlot } from './fetch-schedule.ts';

/** Messages to and from a leader that streams records: in order, and lost only with the connection. */
export interface LeaderStreamLink {
  /** Whether the leader is connected and can stream records. Earlier versions cannot. */
  readonly isAvailable: boolean;
  /** Sends a message for {@link FollowerServer.receive}. Returns false if it was dropped. */
  send(message: Uint8Array): boolean;
  /**
   * Sets the receiver of the leader's messages.
   *
   * @returns a function that removes it
   */
  listen(listener: LeaderStreamListener): () => void;
}

export interface LeaderStreamListener {
  /** @throws RangeError if the message is invalid */
  onMessage(message: Uint8Array): void;
  /** The connection is lost. */
  onDown(): void;
}

export interface LeaderStreamDependencies {
  readonly link: LeaderStreamLink;
  readonly clock: Clock;
  /** {@link ReplicaFetcherOptions.brokerEpoch}, as a function. */
  brokerEpoch(): number;
  /** How often to poll for changes that emit no event, in milliseconds. */
  readonly checkEveryMs: number;
  /** Bytes of records have arrived. */
  onBytes(bytes: number): void;
  /** Called when these partitions leave the stream and must be fetched again. */
  onLeft(slots: readonly FollowedSlot[]): void;
}

/** A partition that records are streamed to. */
interface Entry {
  readonly slot: FollowedSlot;
  readonly handle: number;
  readonly leaderEpoch: number;
  toldLogStartOffset: number;
}

/** Maximum number of partitions per message, so that a leader change does not block the leader's event loop. */
const maxStarted = 1000;

/**
 * The follower's side of a record stream (docs/internals/decisions/0061). Appends records as they arrive, and
 * reports to the leader up to where they are safe.
 *
 * A partition leaves the stream at the first record that does not continue its log. It is fetched then, which truncates
 * or repeats what is necessary.
 */
export class LeaderStream {
  readonly #parts: LeaderStreamDependencies;
  readonly #entries = new Map<number, Entry>();
  readonly #bySlot = new Map<FollowedSlot, Entry>();
  readonly #stopListening: () => void;
  #id: number;
  #lastHandle = 0;
  #receivedBytes = 0;
  #completedBytes = 0;
  /** The broker epoch of the last message. */
  #brokerEpoch = -1;
  #started: StreamStart[] = [];
  readonly #advanced = new Set<Entry>();
  #stopped: number[] = [];
  #isReportWanted = false;
  #timer: Timer | undefined;

  constructor(parts: LeaderStreamDependencies) {
    this.#parts = parts;
    // Later streams of this process have higher numbers.
    this.#id = Math.floor(parts.clock.wallTimeMs()) >>> 0;
    this.#stopListening = parts.link.listen({
      onMessage: (message) => this.#receive(message),
      onDown: () => this.#restart(),
    });
  }

  /** Asks the leader to stream a partition, unless it can only be fetched. */
  start(slot: FollowedSlot): void {
    if (!this.#parts.link.isAvailable || slot.isStreamed) return;
    const position = slot.partition.takeStreamed === undefined ? undefined : slot.partition.nextFetch();
    if (position === undefined) return;
    const { currentLeaderEpoch: leaderEpoch, logStartOffset, ...offsets } = position;
    const handle = ++this.#lastHandle;
    const entry = { slot, handle, leaderEpoch, toldLogStartOffset: logStartOffset };
    this.#entries.set(handle, entry);
    this.#bySlot.set(slot, entry);
    slot.isStreamed = true;
    const { partition } = slot.partition;
    this.#started.push({ handle, topicId: slot.topicId, partition, leaderEpoch, logStartOffset, ...offsets });
    this.#wantReport();
    this.#timer ??= this.#parts.clock.setTimer(this.#parts.checkEveryMs, () => this.#check());
  }

  /**
   * Continues the stream of a partition whose leader epoch is unchanged. Its position is reported again, because a
   * change of the ISR may have made the leader forget it.
   *
   * @returns false if the partition has to be fetched
   */
  keep(slot: FollowedSlot): boolean {
    const entry = this.#bySlot.get(slot);
    if (entry === undefined || slot.partition.safePosition?.(entry.leaderEpoch) === undefined) return false;
    this.#advanced.add(entry);
    this.#wantReport();
    return true;
  }

  /** The partition has a new leader epoch, is throttled, or no longer follows this leader. */
  stop(slot: FollowedSlot): void {
    const entry = this.#bySlot.get(slot);
    if (entry === undefined) return;
    this.#remove(entry);
    const unsent = this.#started.findIndex(({ handle }) => handle === entry.handle);
    if (unsent >= 0) this.#started.splice(unsent, 1);
    else this.#stopped.push(entry.handle);
    this.#wantReport();
  }

  close(): void {
    this.#stopListening();
    for (const slot of [...this.#bySlot.keys()]) this.stop(slot);
    this.#report();
    this.#timer?.cancel();
  }

  #receive(bytes: Uint8Array): void {
    const { stream, ended, records } = this.#decode(bytes);
    if (stream !== this.#id) return;
    for (const one of records) this.#take(one);
    const left: FollowedSlot[] = [];
    for (const handle of ended) {
      const entry = this.#entries.get(handle);
      if (entry === undefined) continue;
      this.#remove(entry);
      left.push(entry.slot);
    }
    if (left.length > 0) this.#parts.onLeft(left);
  }

  #decode(bytes: Uint8Array): LeaderMessage {
    try {
      return decodeLeaderMessage(bytes);
    } catch (thrown) {
      // A lost message leaves a gap in the stream.
      this.#restart();
      throw thrown;
    }
  }

  #take({ handle, sizeBytes, chunks, highWatermark, logStartOffset }: StreamedRecords): void {
    const entry = this.#entries.get(handle);
    this.#receivedBytes += sizeBytes;
    this.#parts.onBytes(sizeBytes);
    const [records = nothing] = chunks;
    const outcome = entry?.slot.partition.takeStreamed?.(entry.leaderEpoch, { highWatermark, logStartOffset, records });
    const stream = this.#id;
    if (entry === undefined || outcome?.kind !== 'appended') {
      this.#complete(stream, sizeBytes);
      if (entry !== undefined && outcome?.kind !== 'unchanged') this.#leave(entry);
      return;
    }
    entry.slot.partition.whenStored?.(outcome.endOffset).then(
      () => {
        if (this.#entries.get(handle) === entry) this.#advanced.add(entry);
        this.#complete(stream, sizeBytes, true);
      },
      (thrown: unknown) => {
        reportIfProgrammingError(thrown);
        this.#complete(stream, sizeBytes);
        this.#leave(entry);
      },
    );
  }

  #complete(stream: number, bytes: number, isStored = false): void {
    if (bytes === 0 || stream !== this.#id) return;
    this.#completedBytes += bytes;
    // Nothing else can join this report.
    if (this.#completedBytes === this.#receivedBytes && isStored) this.#report();
    else this.#wantReport();
  }

  #leave(entry: Entry): void {
    if (this.#entries.get(entry.handle) !== entry) return;
    this.stop(entry.slot);
    this.#parts.onLeft([entry.slot]);
  }

  #remove(entry: Entry): void {
    this.#entries.delete(entry.handle);
    this.#bySlot.delete(entry.slot);
    this.#advanced.delete(entry);
    entry.slot.isStreamed = false;
  }

  /** Offsets that become safe in one event-loop turn are reported together. */
  #wantReport(): void {
    if (this.#isReportWanted) return;
    this.#isReportWanted = true;
    this.#parts.clock.nextTurn(() => {
      if (this.#isReportWanted) this.#report();
    });
  }

  #report(): void {
    this.#isReportWanted = false;
    const progress: StreamProgress[] = [];
    for (const entry of this.#advanced) {
      const position = entry.slot.partition.safePosition?.(entry.leaderEpoch);
      if (position === undefined) continue;
      const { safeEndOffset, logStartOffset } = position;
      entry.toldLogStartOffset = logStartOffset;
      progress.push({ handle: entry.handle, safeEndOffset, logStartOffset });
    }
    this.#advanced.clear();
    const brokerEpoch = this.#parts.brokerEpoch();
    this.#brokerEpoch = brokerEpoch;
    const started = this.#started.splice(0, maxStarted);
    const stopped = this.#stopped;
    this.#stopped = [];
    const { link } = this.#parts;
    const message = { stream: this.#id, brokerEpoch, completedBytes: this.#completedBytes, started, progress, stopped };
    if (!link.send(encodeFollowerMessage(message))) this.#restart();
    else if (this.#started.length > 0) this.#wantReport();
  }

  /** Detects changes that come without records: retention moves the log start, or a fenced broker registers again. */
  #check(): void {
    this.#timer = undefined;
    if (this.#entries.size === 0) return;
    const { clock, checkEveryMs } = this.#parts;
    this.#timer = clock.setTimer(alignedDelayMs(clock, checkEveryMs), () => this.#check());
    const isRegisteredAgain = this.#parts.brokerEpoch() !== this.#brokerEpoch;
    for (const entry of this.#entries.values()) {
      const logStartOffset = entry.slot.partition.logStartOffset ?? entry.toldLogStartOffset;
      if (isRegisteredAgain || logStartOffset !== entry.toldLogStartOffset) this.#advanced.add(entry);
    }
    if (this.#advanced.size > 0) this.#wantReport();
  }

  /** After lost messages, all partitions fall back to fetching, and streaming resumes under a new stream id. */
  #restart(): void {
    const left = [...this.#bySlot.keys()];
    for (const entry of [...this.#entries.values()]) this.#remove(entry);
    this.#started = [];
    this.#stopped = [];
    this.#receivedBytes = 0;
    this.#completedBytes = 0;
    this.#id = (this.#id + 1) >>> 0;
    if (left.length > 0) this.#parts.onLeft(left);
  }
}

const nothing = new Uint8Array(0);
