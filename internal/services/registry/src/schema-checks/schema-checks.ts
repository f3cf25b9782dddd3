import { isDeepStrictEqual } from 'node:util';
import { maxRejectedRecords } from '@streambus/kafka';
import type { ConfigValues, MetadataStore } from '@streambus/metadata';
import type { RefusedBatch } from '@streambus/replication';
import { type Logger, reportIfProgrammingError, toError } from '@streambus/runtime';
import { SchemaError, type SchemaId } from '@streambus/schemas';
import type {
  CheckRequest,
  KnownSchema,
  Misfit,
  RecordPart,
  RegisteredSchema,
  UsedSchema,
} from '../schemas/check-messages.ts';
import { copyCost, maxCopiedCharacters } from '../schemas/count-characters.ts';
import type { SchemaPool } from '../schemas/schema-pool.ts';
import { defaultContext, formatSubject } from '../state/subject-name.ts';
import { checksContent, isChecked, parts } from './checked-parts.ts';
import { contextOfTopic } from './topic-context.ts';

export interface SchemaChecksDependencies {
  readonly store: Pick<MetadataStore, 'state'>;
  readonly pool: SchemaPool;
  /** Receives a line for each invalid batch, so it must be rate-limited. */
  readonly logger?: Logger;
  /** @returns undefined for a schema that is not known on this broker */
  findSchema(id: SchemaId, context: string): Promise<RegisteredSchema | undefined>;
  /** Brings `findSchema` up to date. @throws any error if that is not possible now */
  catchUp(): Promise<void>;
}

interface Comparison {
  readonly misfits: readonly Misfit[];
  /** The schemas that the child process needs for another attempt. */
  readonly missing: readonly KnownSchema[];
}

/** How many recent schemas per topic are sent to a child process with the first attempt. */
const maxRecent = 16;
const maxTopics = 1000;

/** Refuses records that do not fit the schemas of their topic. */
export class SchemaChecks {
  readonly #dependencies: SchemaChecksDependencies;
  /** The schemas of the latest records, by topic. */
  readonly #recent = new Map<string, Set<SchemaId>>();

  constructor(dependencies: SchemaChecksDependencies) {
    this.#dependencies = dependencies;
  }

  /** @returns why a well-formed batch is refused, if it is @param client - clients take turns */
  async check(topic: string, bytes: Uint8Array, client: string): Promise<RefusedBatch | undefined> {
    const refusal = await this.#findRefusal(topic, bytes, client);
    // Clients that are based on librdkafka do not show the message of the response.
    if (refusal?.code === 'INVALID_RECORD') {
      const err = new SchemaError('INVALID_DATA', refusal.message);
      this.#dependencies.logger?.warn({ topic, client, err }, 'schema validation rejected a batch');
    }
    return refusal;
  }

  async #findRefusal(topic: string, bytes: Uint8Array, client: string): Promise<RefusedBatch | undefined> {
    const configs = this.#dependencies.store.state.topics.get(topic)?.configs;
    if (configs === undefined) return undefined;
    try {
      const misfits = await this.#findMisfits(topic, configs, bytes, client);
      const [first] = misfits;
      if (first === undefined) return undefined;
      return { kind: 'refused', code: 'INVALID_RECORD', message: first.message, recordErrors: misfits };
    } catch (thrown) {
      // A limit of CPU time or memory, which a retry would exceed too.
      if (thrown instanceof SchemaError)
        return { kind: 'refused', code: 'INVALID_RECORD', message: `the records cannot be checked: ${thrown.message}` };
      const message = `the schemas of ${topic} cannot be checked now: ${toError(thrown).message}`;
      // The client tries again after a storage error.
      const code = reportIfProgrammingError(thrown) ? 'UNKNOWN_SERVER_ERROR' : 'KAFKA_STORAGE_ERROR';
      return { kind: 'refused', code, message };
    }
  }

  async #findMisfits(
    topic: string,
    configs: ConfigValues,
    batch: Uint8Array,
    client: string,
  ): Promise<readonly Misfit[]> {
    const request: Omit<CheckRequest, 'schemas'> = {
      parts: parts.filter((part) => isChecked(configs, part)),
      decodes: checksContent(configs),
    };
    const needsSchemas = request.decodes || parts.some((part) => strategyOf(configs, part) !== 'TopicNameStrategy');
    const context = contextOfTopic(configs) ?? defaultContext;
    const recent = needsSchemas ? await this.#findRecent(topic, context) : [];
    for (let schemas = recent; ;) {
      const result = await this.#dependencies.pool.run(client, 'checkBatch', batch, { ...request, schemas });
      // Each unknown id is a request to the leader, which may have to time out.
      let { misfits, missing } = await this.#compare(topic, configs, result.used, needsSchemas, 1);
      if (misfits.length > 0 || result.misfits.length > 0) {
        // Producers do not retry a rejected batch, so it must not be rejected for what this broker has yet to read.
        await this.#dependencies.catchUp();
        const current = await this.#keepCurrent(schemas, context);
        if (current.length < schemas.length) {
          schemas = current;
          continue;
        }
        ({ misfits, missing } = await this.#compare(topic, configs, result.used, needsSchemas, maxRejectedRecords));
      }
      // Subjects come first: an error about the content names fields, and a producer can send the id of any schema.
      if (misfits.length > 0) return misfits;
      if (result.misfits.length > 0) return result.misfits;
      if (missing.length === 0) {
        this.#remember(topic, result.used);
        return [];
      }
      const usedIds = new Set(result.used.map(({ id }) => id));
      schemas = [...schemas.filter(({ id }) => usedIds.has(id)), ...missing];
    }
  }

  /** Leaves out the schemas whose ids were deleted, and may have been imported again with another schema. */
  async #keepCurrent(schemas: readonly KnownSchema[], context: string): Promise<readonly KnownSchema[]> {
    const current: KnownSchema[] = [];
    for (const schema of schemas) {
      const found = await this.#dependencies.findSchema(schema.id, context);
      if (found !== undefined && isDeepStrictEqual(knownSchema(schema.id, found), schema)) current.push(schema);
    }
    return current;
  }

  /** Compares the schemas of a batch with the subjects of the topic. */
  async #compare(
    topic: string,
    configs: ConfigValues,
    used: readonly UsedSchema[],
    needsSchemas: boolean,
    maxMisfits: number,
  ): Promise<Comparison> {
    const context = contextOfTopic(configs) ?? defaultContext;
    const misfits: Misfit[] = [];
    const missing = new Map<SchemaId, KnownSchema>();
    for (const { part, id, index, typeName } of used) {
      const schema = await this.#dependencies.findSchema(id, context);
      const strategy = strategyOf(configs, part);
      const subjectFor = (type: string) => formatSubject({ context, name: subjectOf(topic, part, type, strategy) });
      const reject = (problem: string): void => {
        misfits.push({ index, message: `record ${index}: the ${part} has schema ${id}, which ${problem}` });
      };
      const isSubjectKnown = typeName !== undefined || strategy === 'TopicNameStrategy';
      if (schema === undefined)
        reject(`does not exist${context === defaultContext ? '' : ` in the context ${context}`}`);
      else if (isSubjectKnown && !schema.subjects.includes(subjectFor(typeName ?? ''))) {
        // The producer may have no permission to read the name of the type.
        const prefix = subjectFor('');
        const byName = `that ${strategy} requires: ${prefix === '' ? '' : `"${prefix}" followed by `}the full name of its record type`;
        reject(`is not registered for the subject ${strategy === 'TopicNameStrategy' ? prefix : byName}`);
      } else if (needsSchemas && typeName === undefined) missing.set(id, knownSchema(id, schema));
      if (misfits.length >= maxMisfits) break;
    }
    return { misfits, missing: [...missing.values()] };
  }

  async #findRecent(topic: string, context: string): Promise<readonly KnownSchema[]> {
    const found = await Promise.all(
      Array.from(this.#recent.get(topic) ?? [], async (id) => {
        const schema = await this.#dependencies.findSchema(id, context);
        if (schema === undefined) this.#recent.get(topic)?.delete(id);
        return schema === undefined ? [] : [knownSchema(id, schema)];
      }),
    );
    const recent: KnownSchema[] = [];
    // A schema that does not fit is sent only for a batch that has it.
    let left = maxCopiedCharacters;
    for (const schema of found.flat()) {
      const characters = copyCost(schema);
      if (characters > left) continue;
      left -= characters;
      recent.push(schema);
    }
    return recent;
  }

  #remember(topic: string, used: readonly UsedSchema[]): void {
    const ids = new Set([...used.map(({ id }) => id), ...(this.#recent.get(topic) ?? [])]);
    if (this.#recent.size >= maxTopics) this.#recent.clear();
    this.#recent.set(topic, new Set([...ids].slice(0, maxRecent)));
  }
}

/** The name of a class of Confluent's serializers, without its package. */
function strategyOf(configs: ConfigValues, part: RecordPart): string {
  const name = configs.get(`confluent.${part}.subject.name.strategy`) ?? 'TopicNameStrategy';
  return name.slice(name.lastIndexOf('.') + 1).trim();
}

function subjectOf(topic: string, part: RecordPart, typeName: string, strategy: string): string {
  if (strategy === 'RecordNameStrategy') return typeName;
  return strategy === 'TopicRecordNameStrategy' ? `${topic}-${typeName}` : `${topic}-${part}`;
}

function knownSchema(id: SchemaId, { type, text, references }: RegisteredSchema): KnownSchema {
  return { id, type, text, references };
}
