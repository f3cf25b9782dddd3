import { describeConfig, readMetadata } from '@streambus/client/admin';
import { fallbackTo } from '@streambus/runtime';
import { readFrame } from '@streambus/schemas';
import { parseJson } from '../base/parse-json.ts';
import { openRegistry } from '../client/schemas/open-registry.ts';
import { subjectPath } from '../client/schemas/registered-versions.ts';
import { type RegistryClient, schemaPath } from '../client/schemas/registry-client.ts';
import { contextSetting, toContextPrefix } from '../client/schemas/topic-context.ts';
import { createTransport } from '../client/transport.ts';
import { KeyPlacement } from '../records/key-placement.ts';
import type { RecordContent } from '../records/record.ts';
import { schemaHeaderOf } from '../records/schema-header.ts';
import { IdReview, type IdReviewOptions, schemaOptions } from './produce-schema-ids.ts';

type Part = 'key' | 'value';

export interface ImportReviewOptions extends IdReviewOptions {
  readonly registry: string | undefined;
  readonly nowMs: number;
  readonly isQueue: () => boolean;
  /** Returns the number of the topic's partitions. Undefined if the user has chosen one. */
  readonly countPartitions: (() => number) | undefined;
}

/** Finds out whether exported records would not arrive as they were: expired, with another schema or none, misplaced, or as new jobs. */
export interface ImportReview {
  /** @returns whether {@link report} has anything new to look at */
  add(record: RecordContent): boolean;
  /** Reports each kind of problem once. The topic must exist. */
  report(): Promise<void>;
  /** Reports what only the whole input shows. */
  finish(): void;
}

const retentionKeys = ['retention.ms', 'cleanup.policy', 'message.timestamp.type'];
const validationKey = 'confluent.value.schema.validation';
const defaultRetentionMs = 7 * 86_400_000;
/** Limits the requests to the registry. Records of further topics are not compared with it. */
const maxSamples = 20;

export function createImportReview(options: ImportReviewOptions): ImportReview {
  const { topic, plainParts, nowMs, onProblem } = options;
  let oldestMs = nowMs;
  let settings: Promise<Settings> | undefined;
  const readOnce = (): Promise<Settings> => (settings ??= readSettings(options));
  let retention: Retention | undefined;
  let isExpiryReported = false;
  const sampled = new Set<string>();
  const samples: (readonly [Part, RecordContent])[] = [];
  const reported = new Set<Part>();
  const mayExpire = (): boolean => !isExpiryReported && nowMs - oldestMs > (retention?.ms ?? 0);
  const ids = new IdReview(options);
  const placement = new KeyPlacement();
  const sources = new Set<string>();
  const newSources: string[] = [];
  let areJobsReported = false;
  return {
    add(record) {
      ids.add(record);
      placement.add(record);
      const { timestamp = -1n, origin } = record;
      if (timestamp >= 0n) oldestMs = Math.min(oldestMs, Number(timestamp));
      if (
        origin?.topic !== undefined &&
        origin.offset !== undefined &&
        !sources.has(origin.topic) &&
        sources.size < maxSamples
      ) {
        sources.add(origin.topic);
        newSources.push(origin.topic);
      }
      for (const part of origin?.topic === undefined ? [] : plainParts) {
        const kind = `${part} ${origin?.topic} ${schemaHeaderOf(record, part) === undefined}`;
        if (sampled.has(kind) || sampled.size >= maxSamples || !isJson(record[part])) continue;
        sampled.add(kind);
        samples.push([part, record]);
      }
      return samples.length > 0 || newSources.length > 0 || ids.hasSamples || mayExpire();
    },
    async report() {
      const unchecked = newSources.splice(0);
      if (unchecked.length > 0 && !areJobsReported && (await mayReviveJobs(options, unchecked))) {
        areJobsReported = true;
        onProblem(
          `${topic} is a job queue, and an export has no job states, so completed, cancelled and removed jobs would run again; copy only unfinished jobs with "streambus restore --topic QUEUE --jobs", or add --as-is`,
          'SB_IMPORT_JOBS',
        );
      }
      if (mayExpire()) retention ??= retentionOf(await readOnce());
      if (mayExpire()) {
        isExpiryReported = true;
        const time = new Date(oldestMs).toISOString();
        onProblem(
          `a record from ${time} is older than ${retention?.text}, so ${topic} may delete it within minutes; raise retention.ms, or add --new-timestamps or --as-is`,
          'SB_IMPORT_EXPIRED',
        );
      }
      for (const [part, record] of samples.splice(0)) {
        if (reported.has(part) || !mayHaveRegistry(options, await readOnce())) continue;
        const schema = await findSchema(options, part, record);
        if (schema === undefined) continue;
        reported.add(part);
        onProblem(
          `${part}s are sent as plain JSON, although they seem to be decoded from ${schema}; add ${schemaOptions[part]} SUBJECT to encode them, or --as-is`,
          'SB_IMPORT_DECODED',
        );
      }
      if (ids.hasSamples) await reportIds(ids, options, await readOnce());
    },
    finish() {
      ids.finish();
      const count = options.countPartitions?.();
      const used = count === undefined ? undefined : placement.findSmallerCount(count);
      if (used === undefined) return;
      onProblem(
        `the records keep their partitions, the first ${used} of the ${count} of ${topic}, so later records of their keys will go to others; place them by key with jq -c 'del(.partition)', or add --as-is`,
        'SB_IMPORT_PARTITIONS',
      );
    },
  };
}

/** A source that this cluster does not know may be a queue of another. */
async function mayReviveJobs(
  { isQueue, connection }: ImportReviewOptions,
  sources: readonly string[],
): Promise<boolean> {
  if (!isQueue()) return false;
  const transport = createTransport(connection, 'cannot describe the exported topics');
  const known = await readMetadata(transport, sources).catch(fallbackTo(undefined));
  return sources.map((name) => known?.topics.get(name)).some((source) => source === undefined || source.isQueue);
}

async function reportIds(ids: IdReview, options: ImportReviewOptions, settings: Settings): Promise<void> {
  const registry = mayHaveRegistry(options, settings) ? openSafely(options) : undefined;
  using _ = { [Symbol.dispose]: () => registry?.close() };
  await ids.report(registry, toContextPrefix(settings?.get(contextSetting)));
}

function openSafely({ connection, registry: url }: ImportReviewOptions): RegistryClient {
  // Unlike SCRAM, HTTP reveals the password, and the user has not asked for this request.
  const isSafe = url !== undefined || connection.security?.tls !== undefined;
  return openRegistry('--registry', url, isSafe ? connection : { ...connection, security: {} });
}

interface Retention {
  /** Infinite if old timestamps delete nothing. */
  readonly ms: number;
  readonly text: string;
}

/** Undefined for a user who may write to the topic, but not read its settings. */
type Settings = ReadonlyMap<string, string | null> | undefined;

async function readSettings({ topic, connection }: ImportReviewOptions): Promise<Settings> {
  const keys = [...retentionKeys, validationKey, contextSetting];
  const transport = createTransport(connection, `cannot read the settings of ${topic}`);
  const entries = await describeConfig(transport, 'topic', topic, { keys }).catch(fallbackTo(undefined));
  return entries && new Map(entries.map(({ name, value }) => [name, value]));
}

/** Apache Kafka has no settings for schemas, and would log an HTTP request as an error. */
function mayHaveRegistry({ registry }: ImportReviewOptions, settings: Settings): boolean {
  return registry !== undefined || settings?.has(validationKey) !== false;
}

function retentionOf(settings: Settings): Retention {
  const [ms, policy, timestampType] = retentionKeys.map((key) => settings?.get(key) ?? undefined);
  if (ms === undefined) return { ms: defaultRetentionMs, text: 'the default retention.ms (its own cannot be read)' };
  const expires = Number(ms) >= 0 && policy?.includes('delete') !== false && timestampType !== 'LogAppendTime';
  return { ms: expires ? Number(ms) : Number.POSITIVE_INFINITY, text: `retention.ms=${ms}` };
}

/** The output of `--decode` has no mark of its own, so the registry is asked whether this JSON should have a schema. */
async function findSchema(
  options: ImportReviewOptions,
  part: Part,
  record: RecordContent,
): Promise<string | undefined> {
  const registry = openSafely(options);
  using _ = { [Symbol.dispose]: () => registry.close() };
  // The records are sent even if the registry is turned off, or the user may not read it.
  const ask = (path: string) => registry.ask<{ schemaType?: string }>('GET', path).catch(fallbackTo(undefined));
  const header = schemaHeaderOf(record, part);
  const id = header && readFrame(record[part] ?? Buffer.alloc(0), header)?.id;
  if (id !== undefined && id !== null) {
    // With its id in a header, a record of a JSON Schema is plain JSON already.
    const found = await ask(schemaPath(id));
    return found === undefined || found.schemaType === 'JSON' ? undefined : `schema ${id}`;
  }
  for (const subject of new Set([`${record.origin?.topic}-${part}`, `${options.topic}-${part}`]))
    if ((await ask(`${subjectPath(subject)}/versions/latest`)) !== undefined) return `the subject ${subject}`;
  return undefined;
}

/** This runs for each record until one is JSON, so most other content is ruled out without an exception. */
function isJson(bytes: Buffer | null): boolean {
  const text = bytes?.toString() ?? '';
  if (!/^[[{"]/.test(text)) return /^(?:true|false|null|-?\d+(?:\.\d+)?(?:e[+-]?\d+)?)$/.test(text);
  return parseJson(text) !== undefined;
}
