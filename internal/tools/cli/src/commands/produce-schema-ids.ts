import { fallbackTo, rethrowProgrammingError, toError } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { CliError } from '../base/errors.ts';
import type { ClientConnection } from '../client/client-connection.ts';
import { openClient } from '../client/open-cluster.ts';
import { IdChecker, type IdProblem, type IdSample, IdSampler } from '../client/schemas/imported-ids.ts';
import { RefusedRequest, type RegistryClient } from '../client/schemas/registry-client.ts';
import type { OnWarning } from '../output/warning.ts';
import type { RecordContent } from '../records/record.ts';

export const schemaOptions = { key: '--key-schema', value: '--schema' } as const;
const readTimeoutMs = 5000;

export interface IdReviewOptions {
  readonly topic: string;
  readonly connection: ClientConnection;
  /** The parts that are sent without being encoded with a schema. */
  readonly plainParts: readonly IdSample['part'][];
  /** Warns, or throws. */
  readonly onProblem: OnWarning;
  /** Warns once, also with `--strict`. */
  readonly onNotice: OnWarning;
}

/** Checks that the schema ids of exported records keep their meaning in the target cluster. */
export class IdReview {
  readonly #options: IdReviewOptions;
  readonly #samplers: readonly IdSampler[];
  readonly #reported = new Set<IdSample['part']>();
  /** Whether each topic of the export is in the target cluster. */
  readonly #isLocal = new Map<string, boolean>();
  #checker: IdChecker | undefined;
  /** Why the registry is not asked again: each request could take a whole timeout. */
  #outage: string | undefined;

  constructor(options: IdReviewOptions) {
    this.#options = options;
    this.#samplers = options.plainParts.map((part) => new IdSampler(part));
  }

  get hasSamples(): boolean {
    return this.#samplers.some(({ hasSamples }) => hasSamples);
  }

  add(record: RecordContent): void {
    for (const sampler of this.#samplers) sampler.add(record);
  }

  /**
   * @param registry - undefined if the cluster has none
   * @param context - that of the topic's schema ids
   * @throws CliError if readers would decode a record with another schema
   */
  async report(registry: RegistryClient | undefined, context: string | undefined): Promise<void> {
    for (const sample of this.#samplers.flatMap((sampler) => sampler.takeSamples())) {
      const { part, frame, isLikely } = sample;
      const problem = await this.#check(registry, context, sample);
      if (problem === undefined || (typeof problem === 'string' && !isLikely)) continue;
      if (await this.#comesFromTarget(sample)) continue;
      if (typeof problem === 'string') {
        this.#reportUnchecked(`${problem}; name the registry with --registry`);
        continue;
      }
      const text = `in this cluster, the schema id ${frame.id} of a ${part} ${problem.text}; export with --decode and import with ${schemaOptions[part]} SUBJECT, or add --as-is`;
      if (problem.kind === 'misread') throw new CliError('CLI_FAILED', text);
      if (problem.kind === 'ambiguous') {
        this.#options.onNotice(`warning: ${text}`, 'SB_IMPORT_SCHEMA_UNCHECKED');
        continue;
      }
      if (!this.#reported.has(part)) this.#options.onProblem(text, 'SB_IMPORT_SCHEMA_ID');
      this.#reported.add(part);
    }
  }

  finish(): void {
    if (this.#samplers.some(({ isIncomplete }) => isIncomplete)) this.#reportUnchecked('there are too many');
  }

  #reportUnchecked(reason: string): void {
    const text = `warning: schema ids may have another meaning in this cluster, and are not checked: ${reason}`;
    this.#options.onNotice(text, 'SB_IMPORT_SCHEMA_UNCHECKED');
  }

  /** @returns a string that says why, if the id cannot be checked */
  async #check(
    registry: RegistryClient | undefined,
    context: string | undefined,
    sample: IdSample,
  ): Promise<IdProblem | string | undefined> {
    if (registry === undefined) return 'the brokers have no registry';
    this.#checker ??= new IdChecker(this.#options.topic, context);
    try {
      return this.#outage ?? (await this.#checker.check(registry, sample));
    } catch (thrown) {
      rethrowProgrammingError(thrown);
      const { message } = toError(thrown);
      if (thrown instanceof RefusedRequest ? /^(?:401|5)/.test(String(thrown.code)) : thrown instanceof CliError)
        this.#outage = message;
      return message;
    }
  }

  /** A copy within one cluster keeps the meaning of every id. An export does not name its cluster, but its original shows it. */
  async #comesFromTarget(sample: IdSample): Promise<boolean> {
    const source = sample.record.origin?.topic;
    // The target topic may have the record from an earlier import.
    if (source === undefined || source === this.#options.topic) return false;
    const isLocal =
      this.#isLocal.get(source) ?? (await hasOriginal(this.#options.connection, sample).catch(fallbackTo(false)));
    this.#isLocal.set(source, isLocal);
    return isLocal;
  }
}

async function hasOriginal(connection: ClientConnection, { record, part }: IdSample): Promise<boolean> {
  const { topic, partition, offset } = record.origin ?? {};
  const start = Number(offset);
  if (topic === undefined || partition === undefined || !Number.isSafeInteger(start) || start < 0) return false;
  await using cluster = await openClient(connection, { timeoutMs: readTimeoutMs });
  // Reading would wait for a partition without a leader.
  const late = new AbortController();
  const timer = nodeClock.setTimer(readTimeoutMs, () => late.abort());
  using _ = { [Symbol.dispose]: () => timer.cancel() };
  const options = { partitions: [partition], from: { [partition]: start }, maxAheadBytes: 1024 * 1024 };
  for await (const stored of cluster.read(topic, { ...options, until: 'end', signal: late.signal })) {
    const isSameTime = record.timestamp === undefined || Number(record.timestamp) === stored.timestamp;
    const bytes = stored[part];
    return stored.offset === start && isSameTime && bytes !== null && record[part]?.equals(bytes) === true;
  }
  return false;
}
