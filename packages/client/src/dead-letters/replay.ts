import { isReplayedHeader, maxReceiptLetters, receiptTopicOf } from '../admin/operations/dead-letters.ts';
import { topicName } from '../admin/topic-name.ts';
import { linkOf } from '../cluster/link-of.ts';
import type { Cluster } from '../cluster.ts';
import { DecodedRecord, type RecordFrom } from '../consumer/read/received-record.ts';
import { toCompressed } from '../handlers/dead-letter.ts';
import type { OutgoingRecord } from '../records/outgoing-record.ts';
import { toTopic } from '../records/topics/subscription.ts';
import type { Topic } from '../records/topics/topic.ts';
import { ClientError, invalid } from '../support/errors/client-error.ts';
import { check, strictly } from '../support/options/schemas.ts';
import { unlessAborted } from './abort.ts';
import { type AnyRecord, type DeadLetter, isComplete } from './dead-letter.ts';
import { selectDeadLetters } from './list.ts';
import { type NamedTopic, type ReplayOptions, readReplayOptions, topicRule } from './options.ts';
import { findOriginals, isOriginal } from './originals.ts';
import { Receipts } from './receipts.ts';

/** What `replayDeadLetters` has done. */
export interface ReplayResult {
  /** The number of records that were sent. */
  readonly replayed: number;
  /** Selected dead letters that were not sent, by their position in the dead-letter topic. They stay listed. */
  readonly skipped: readonly { readonly partition: number; readonly offset: number; readonly reason: string }[];
}

type Letter = DeadLetter<AnyRecord>;

/** A step ends with a receipt, so a crash repeats at most one step. */
const maxStepBytes = 4 * 1024 * 1024;
/** The size of a record that must first be read is unknown. */
const assumedOriginalBytes = 64 * 1024;
/** Just below the default limits of topics and requests. */
const usualMaxRecordBytes = 1_000_000;
/** At least what the encoding adds to a batch with one record, and to each header. */
const overheadBytes = { batch: 100, header: 10 };

/**
 * Sends dead letters back to the topic in which they failed: key, value and headers as they were, with a new timestamp.
 * They arrive after any newer record of their key.
 *
 * ```ts
 * const { replayed, skipped } = await replayDeadLetters(cluster, 'orders-failed', { source: orders, group: 'billing' });
 * ```
 *
 * The topic `TOPIC.replayed` remembers what was sent, so a second call sends only the rest. After a crash up to 500
 * records are sent twice, and so may any record if two calls overlap. A dead letter that lacks part of its
 * record is completed from `source`, which needs the Read permission there.
 *
 * @param topic - a `deadLetterTopic`, or the dead-letter topic of a share group. Its codecs serve only `filter`
 * @throws ClientError `CLIENT_INVALID` for a compacted destination without `overwrite`; errors of `read` and `send`
 */
export async function replayDeadLetters<Letters extends NamedTopic>(
  cluster: Cluster,
  topic: Letters,
  options: ReplayOptions<RecordFrom<Letters>>,
): Promise<ReplayResult> {
  linkOf(cluster);
  check('the topic of replayDeadLetters', topic, topicRule);
  const checked = strictly('replayDeadLetters', readReplayOptions)(options as ReplayOptions<AnyRecord>);
  const letters = toTopic(topic);
  const replay = new Replay(cluster, letters.name, checked);
  let [step, bytes]: [Letter[], number] = [[], 0];
  for await (const letter of selectDeadLetters(cluster, letters, checked)) {
    const { key, value } = letter.record.encoded;
    step.push(letter);
    bytes += isComplete(letter) ? (key?.length ?? 0) + (value?.length ?? 0) : assumedOriginalBytes;
    if (step.length < maxReceiptLetters && bytes < maxStepBytes) continue;
    await replay.send(step);
    [step, bytes] = [[], 0];
  }
  if (step.length > 0) await replay.send(step);
  return { replayed: replay.replayed, skipped: replay.skipped };
}

class Replay {
  replayed = 0;
  readonly skipped: ReplayResult['skipped'][number][] = [];
  readonly #cluster: Cluster;
  readonly #receipts: Receipts;
  readonly #source: string;
  readonly #destination: string;
  readonly #mayOverwrite: boolean;
  readonly #trustsOffsets: boolean;
  readonly #signal: AbortSignal | undefined;
  /** The number of the destination's partitions. Undefined before the first step. */
  #partitions: number | undefined;
  #maxRecordBytes = usualMaxRecordBytes;

  constructor(cluster: Cluster, topic: string, options: ReplayOptions<AnyRecord>) {
    const { source, to = source, overwrite, trustOffsets } = options;
    this.#cluster = cluster;
    this.#receipts = new Receipts(cluster, topic);
    this.#source = topicName(source);
    this.#destination = topicName(to);
    this.#mayOverwrite = overwrite === true;
    this.#trustsOffsets = trustOffsets === true;
    this.#signal = options.signal;
    if (this.#destination === topic) throw invalid(`cannot replay ${topic} to itself; choose another destination`);
    if (this.#destination === receiptTopicOf(topic))
      throw invalid(`cannot replay ${topic} to its receipts; choose another destination`);
  }

  async send(letters: readonly Letter[]): Promise<void> {
    this.#partitions ??= await unlessAborted(this.#signal, () => this.#prepare());
    const incomplete = letters.filter((letter) => !isComplete(letter));
    const originals = await unlessAborted(this.#signal, () => findOriginals(this.#cluster, this.#source, incomplete));
    const contents = letters.map((letter) => (isComplete(letter) ? letter.record : originals.get(letter)));
    // A record may have fitted its topic only compressed. Its whole step takes the same way, which keeps the order.
    const target = contents.some((content) => content !== undefined && sizeOf(content) > this.#maxRecordBytes)
      ? await unlessAborted(this.#signal, () => toCompressed(linkOf(this.#cluster), this.#destination))
      : this.#destination;
    // The signal does not end the rest of the step: records without their receipt would be replayed twice.
    const sent: AnyRecord[] = [];
    const outcomes = await Promise.allSettled(
      letters.map(async (letter, index) => {
        const { partition, offset } = letter.record;
        const reason = await this.#sendOne(target, letter, contents[index]);
        if (reason === undefined) sent.push(letter.record);
        else this.skipped.push({ partition, offset, reason });
      }),
    );
    if (sent.length > 0) await this.#receipts.add(sent, 'replayed');
    this.replayed += sent.length;
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  }

  /** @returns the reason why this record can never be sent, if there is one */
  async #sendOne(target: string | Topic, letter: Letter, content: AnyRecord | undefined): Promise<string | undefined> {
    const { source } = letter;
    const isRight = content !== undefined && (content === letter.record || isOriginal(letter, content));
    if (content === undefined || isRight === false)
      return `it has no value, and ${this.#source} no longer has the record that failed`;
    if (isRight === undefined && !this.#trustsOffsets)
      return `it has only the offset of its record; if ${this.#source} was not recreated since, replay it with trustOffsets (--trust-offsets)`;
    // The producer may have chosen the partition, or hashed the key differently.
    const isSamePartition = this.#destination === this.#source && (source?.partition ?? 0) < (this.#partitions ?? 0);
    try {
      const record = { ...toReplayed(content), partition: isSamePartition ? source?.partition : undefined };
      const { isDuplicate } = await this.#cluster.send(target, record);
      return isDuplicate ? `the queue ${this.#destination} has a job with its id` : undefined;
    } catch (thrown) {
      if (thrown instanceof ClientError && isAboutRecord(thrown)) return thrown.message;
      throw thrown;
    }
  }

  async #prepare(): Promise<number> {
    const { admin } = this.#cluster;
    const topic = this.#destination;
    const { length } = await admin.offsets(topic, 'end');
    if (!this.#mayOverwrite) {
      const config = await admin.config({ topic });
      this.#maxRecordBytes = Math.min(
        Number(config.get('max.message.bytes')?.value ?? usualMaxRecordBytes),
        usualMaxRecordBytes,
      );
      const policy = config.get('cleanup.policy')?.value;
      if (policy !== 'delete')
        throw invalid(
          `${topic} has cleanup.policy=${policy}, so a replayed record would replace newer values of its key; allow that with overwrite, or choose another destination`,
        );
    }
    await this.#receipts.prepare();
    return length;
  }
}

function toReplayed(record: AnyRecord): OutgoingRecord {
  // `headers` groups the values by name, which changes their order.
  const headers =
    record instanceof DecodedRecord
      ? record.listHeaders().map(({ key, value }) => [key, value] as const)
      : Object.entries(record.headers);
  return { ...record.encoded, headers: headers.filter(([name]) => isReplayedHeader(name)) };
}

function sizeOf(record: AnyRecord): number {
  const { key, value } = record.encoded;
  let bytes = overheadBytes.batch + (key?.length ?? 0) + (value?.length ?? 0);
  for (const header of record instanceof DecodedRecord ? record.listHeaders() : [])
    if (isReplayedHeader(header.key))
      bytes += overheadBytes.header + Buffer.byteLength(header.key) + (header.value?.length ?? 0);
  return bytes;
}

function isAboutRecord({ code, kafkaError }: ClientError): boolean {
  return code === 'CLIENT_TOO_LARGE' || kafkaError === 'INVALID_RECORD';
}
