import { skipSchemaIdsRecord } from '@streambus/kafka';
import {
  type Clock,
  createTurns,
  delay,
  type Logger,
  type Random,
  reportIfProgrammingError,
  SerialQueue,
  toError,
  withDeadline,
} from '@streambus/runtime';
import { roomInBudget } from '@streambus/settings';
import { decodeJson } from '../base/long-json.ts';
import { longCharacters } from '../base/long-text.ts';
import { refuse } from '../base/registry-error.ts';
import type { RegistryCaller } from '../ports/request.ts';
import type { SchemaChunk, SchemaLog, SchemaRecord } from '../ports/schema-log.ts';
import { SchemaLogError } from '../ports/schema-log-error.ts';
import { RegistryState } from '../state/state.ts';

const retryMs = 500;
const conflictBackoffMs = 20;
const loadingFactor = 6;

interface Waiting {
  readonly offset: number;
  settle(isApplied: boolean): void;
}

/** The records that a request writes, and its result once they are replicated. */
export interface Commit<Result> {
  readonly records: readonly SchemaRecord[];
  readonly result: Result;
  /** Deletions have none, so that they succeed in a full registry. */
  readonly growth?: Growth;
}

/** How much the state grows, for which subject, and at whose request. */
interface Growth {
  readonly bytes: number;
  readonly subject: string;
  readonly caller: RegistryCaller;
}

interface LogReaderOptions {
  readonly log: SchemaLog;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly random: Random;
  /** How long a request waits for records that another broker has. */
  readonly timeoutMs: number;
  readonly maxStateBytes?: number;
}

/** Keeps the state up to date with the log, and writes records that are computed from it. */
export class LogReader {
  state: RegistryState = new RegistryState();
  readonly #timeoutMs: number;
  readonly #maxStateBytes: number;
  readonly #log: SchemaLog;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #random: Random;
  readonly #stopped = new AbortController();
  readonly #writes = new SerialQueue();
  #nextOffset = 0;
  readonly #waiting = new Set<Waiting>();
  #reading: Promise<void> | undefined;
  #isLoaded = false;
  #endRequest: Promise<unknown> = Promise.resolve();
  #nextEndRequest: Promise<boolean> | undefined;

  constructor({ log, clock, logger, random, timeoutMs, maxStateBytes = Number.POSITIVE_INFINITY }: LogReaderOptions) {
    this.#maxStateBytes = maxStateBytes;
    this.#timeoutMs = timeoutMs;
    this.#log = log;
    this.#clock = clock;
    this.#logger = logger;
    this.#random = random;
  }

  start(): void {
    this.#reading ??= this.#read();
  }

  async stop(): Promise<void> {
    this.#stopped.abort(new Error('the registry was stopped'));
    for (const { settle } of this.#waiting) settle(false);
    await this.#reading;
  }

  /**
   * Resolves when all records that were replicated before the call are applied. It also resolves if the leader is
   * unreachable, because a stale response is better than none.
   *
   * @returns false if the state may be stale
   * @throws RegistryError if the log was never read to its end
   */
  catchUp(): Promise<boolean> {
    // An in-flight request may return an offset from before this call, so later callers share the next request.
    this.#nextEndRequest ??= this.#endRequest
      .catch(() => {})
      .then(() => {
        this.#nextEndRequest = undefined;
        const request = this.#requestEndOffset();
        this.#endRequest = request;
        return request;
      });
    return this.#nextEndRequest;
  }

  /**
   * Writes records, one commit after the other.
   *
   * @param compute - computes them from the present state. It may be called again if the log has changed meanwhile.
   * @throws SchemaLogError, and what `compute` throws
   */
  write<Result>(compute: () => Commit<Result>): Promise<Result> {
    return this.#writes.run(async () => {
      const endMs = this.#clock.monotonicMs() + this.#timeoutMs;
      for (;;) {
        const { records, result, growth } = compute();
        if (records.length === 0) return result;
        if (growth !== undefined) this.#requireRoom(growth);
        try {
          if (await this.#append(records)) return result;
        } catch (error) {
          if (!(error instanceof SchemaLogError) || error.code !== 'CONFLICT') throw error;
          if (this.#clock.monotonicMs() > endMs)
            refuse('TIMED_OUT', 'the topic _schemas could not be read to its end in time');
          await delay(this.#clock, conflictBackoffMs, this.#stopped.signal);
        }
      }
    });
  }

  /** The memory of the state; undefined until the log has been read to its end. */
  get heldBytes(): number | undefined {
    return this.#isLoaded ? this.state.heldBytes : undefined;
  }

  #requireRoom({ bytes, subject, caller }: Growth): void {
    const { state } = this;
    if (bytes <= roomInBudget(this.#maxStateBytes, state.heldBytes, state.subjects.get(subject)?.heldBytes ?? 0))
      return;
    const largest = state.largestSubject()?.name;
    const user = largest !== undefined && caller.allows('DESCRIBE', largest) ? `. The largest user is ${largest}` : '';
    refuse(
      'NOT_PERMITTED',
      `the registry is full: schemas and settings may take ${this.#maxStateBytes} bytes of memory; delete some permanently, or raise memory.max.bytes${user}`,
    );
  }

  /** Creates a record that skips a range of ids. */
  createSkipRecord(): SchemaRecord {
    const { key, value } = skipSchemaIdsRecord(this.#random);
    return { key: Buffer.from(key), value: Buffer.from(value) };
  }

  /** @returns false if ids had to be skipped instead, so that the records must be computed again */
  async #append(records: readonly SchemaRecord[]): Promise<boolean> {
    const mustSkip = this.#log.mayLackIds?.(this.state.skippedAtOffset) === true;
    const batch = mustSkip ? [this.createSkipRecord()] : records;
    const nextOffset = this.#nextOffset;
    await this.#log.append(batch, nextOffset);
    await this.#applied(nextOffset + batch.length);
    return !mustSkip;
  }

  async #requestEndOffset(): Promise<boolean> {
    let end: number;
    try {
      end = await this.#log.endOffset();
    } catch (error) {
      reportIfProgrammingError(error);
      if (!this.#isLoaded) refuse('NO_LEADER', `the topic _schemas cannot be read yet: ${toError(error).message}`);
      this.#logger.debug({ error: toError(error).message }, 'cannot get the end offset of _schemas from its leader');
      return false;
    }
    // The initial load takes seconds with 100,000 schemas.
    const isApplied = await this.#applied(end, this.#isLoaded ? this.#timeoutMs : loadingFactor * this.#timeoutMs);
    if (isApplied) this.#isLoaded = true;
    else if (!this.#isLoaded) refuse('TIMED_OUT', 'the topic _schemas is still being read');
    return isApplied && this.#log.isUnconfirmed !== true;
  }

  /** Resolves when all records before an offset are applied. @returns false if that takes too long */
  #applied(offset: number, waitMs: number = this.#timeoutMs): Promise<boolean> {
    if (this.#nextOffset >= offset) return Promise.resolve(true);
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const waiting = { offset, settle: resolve };
    this.#waiting.add(waiting);
    return withDeadline(promise, { clock: this.#clock, timeoutMs: this.#stopped.signal.aborted ? 0 : waitMs })
      .then((isApplied) => isApplied ?? false)
      .finally(() => this.#waiting.delete(waiting));
  }

  async #read(): Promise<void> {
    const { signal } = this.#stopped;
    while (!signal.aborted) {
      try {
        for await (const chunk of this.#log.read(signal)) await this.#apply(chunk);
        if (!signal.aborted) this.#logger.info({}, 'the records of _schemas are no longer valid, reading them again');
      } catch (error) {
        reportIfProgrammingError(error);
        if (signal.aborted) return;
        this.#logger.warn({ error: toError(error).message }, 'reading _schemas failed, retrying');
        await delay(this.#clock, retryMs, signal).catch(() => {});
      }
      this.state = new RegistryState();
      this.#nextOffset = 0;
      this.#isLoaded = false;
    }
  }

  async #apply({ records, nextOffset }: SchemaChunk): Promise<void> {
    // A single record may be megabytes in size.
    const turns = createTurns(this.#clock, undefined, 1);
    for (const record of records) {
      if (turns.isOver()) await turns.next();
      const { value } = record;
      try {
        const isLong = value !== null && value.length > longCharacters;
        const parsedValue = isLong ? await decodeJson(this.#clock, value) : undefined;
        this.state.apply(record, parsedValue);
      } catch (error) {
        this.#logger.warn(
          { offset: record.offset, error: toError(error).message },
          'ignored a record of _schemas that is not a schema registry record',
        );
      }
    }
    this.#nextOffset = nextOffset;
    for (const { offset, settle } of this.#waiting) if (offset <= nextOffset) settle(true);
  }
}
