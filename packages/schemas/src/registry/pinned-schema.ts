import type { Schema } from '../base/schema.ts';
import { refuseData, SchemaError } from '../base/schema-error.ts';
import { adaptToSchema, JsonSchema } from '../json-schema/json-schema.ts';
import type { SchemaSource } from '../parsed-schemas.ts';
import { ProtobufSchema } from '../protobuf/protobuf-schema.ts';
import { encodeFramed, toDatum } from '../records/framed-record.ts';
import { assertNoWriteTransforms } from '../records/write-rules.ts';
import { createProtobufDecoder, type FrameDecoder, type ProtobufFields } from './protobuf-decoder.ts';
import { contextPrefixOf, readRegisteredSource } from './registered-schemas.ts';
import type { Ask, Failure } from './registry-request.ts';
import { createSourceMatcher, parseSource } from './same-source.ts';
import type { Encoder } from './subject-encoder.ts';

type Version = Awaited<ReturnType<typeof readRegisteredSource>>;

interface PinnedOptions {
  readonly message?: string | undefined;
  readonly protobufFields?: ProtobufFields | undefined;
  readonly ignoreRules: boolean;
}

/** The schema that a program was built with. It is found by content, because each registry has its own numbers. */
export class PinnedSchema {
  readonly #schema: Schema;
  readonly #matches: (other: SchemaSource) => boolean;
  readonly #ask: Ask;
  readonly #options: PinnedOptions;
  /** The state of each subject at its last failed search, so that failing sends do not fetch all versions again. */
  readonly #searched = new Map<string, string>();

  /** @throws SchemaError if the schema is invalid, or lacks the message of the options */
  constructor(source: SchemaSource, ask: Ask, options: PinnedOptions) {
    if (options.protobufFields === 'written')
      throw new TypeError("protobufFields of fromSubject must be 'fetched' or 'all' if schema is set, not 'written'");
    this.#schema = parseSource(source);
    if (this.#schema instanceof ProtobufSchema) this.#schema.placeOf(options.message);
    this.#matches = createSourceMatcher(source);
    this.#ask = ask;
    this.#options = options;
  }

  /** Converts the records of a writer to this schema, and refuses those that cannot be converted. */
  createDecoder(writer: Schema): FrameDecoder {
    const decode = this.#chooseDecoder(writer);
    return (frame) => {
      try {
        return decode(frame);
      } catch (thrown) {
        if (!(thrown instanceof SchemaError)) throw thrown;
        const message = `the program's schema cannot read this record of schema ${frame.id}: ${thrown.message}`;
        throw new SchemaError(thrown.code, message, thrown);
      }
    };
  }

  #chooseDecoder(writer: Schema): FrameDecoder {
    const reader = this.#schema;
    if (reader.type !== writer.type) return () => refuseData(`it is ${writer.type}, not ${reader.type}`);
    if (reader instanceof JsonSchema)
      return ({ content }) => adaptToSchema(reader, writer.decode(content), content.length);
    if (!(writer instanceof ProtobufSchema))
      return ({ content }) => reader.decode(toDatum(writer, content), { writer });
    const { message, protobufFields = 'fetched' } = this.#options;
    return createProtobufDecoder(writer, reader, { message, protobufFields, requiresReader: true });
  }

  /** @throws SchemaError INVALID_SCHEMA if the subject has no version with this schema */
  async createEncoder(subject: string): Promise<Encoder> {
    const path = `/subjects/${encodeURIComponent(subject)}/versions`;
    const latest = (await this.#ask(`${path}/latest`)) as Pick<Version, 'id' | 'ruleSet'>;
    // An older version must not be a way around a rule that encrypts a field.
    if (!this.#options.ignoreRules) assertNoWriteTransforms(latest.ruleSet);
    const found = await this.#search(path, contextPrefixOf(subject), latest.id);
    if (found === undefined) {
      const problem = `no version of the subject ${subject} has the program's schema and its references`;
      throw new SchemaError('INVALID_SCHEMA', `${problem}; register it, or check the option subject`);
    }
    const { id, source, ruleSet } = found;
    if (!this.#options.ignoreRules) assertNoWriteTransforms(ruleSet);
    // A record names its Protobuf message by the position in the registered file.
    const registered = parseSource(source);
    const options = { message: this.#options.message ?? this.#schema.typeName };
    return { encode: (value) => encodeFramed(registered, id, value, options) };
  }

  /** Compares the versions of a subject, newest first. */
  async #search(path: string, context: string, latestId: number): Promise<Version | undefined> {
    const versions = (await this.#ask(path, isVersionList)) as readonly number[];
    const state = `${latestId} ${versions.join()}`;
    if (this.#searched.get(path) === state) return undefined;
    // Versions share most of their references.
    const responses = new Map<string, unknown>();
    const askOnce = async (place: string): Promise<unknown> => {
      if (!responses.has(place)) responses.set(place, await this.#ask(place));
      return responses.get(place);
    };
    let refusal: Failure | undefined;
    for (const version of versions.toReversed()) {
      const candidate = await readRegisteredSource(askOnce, `${path}/${version}`, context).catch((error: Failure) => {
        // Another version may have been deleted meanwhile, or refer to a subject that this program may not read.
        if (error.status !== 403 && error.status !== 404) throw error;
        refusal ??= error;
      });
      if (candidate && this.#matches(candidate.source)) return candidate;
    }
    if (refusal !== undefined) throw refusal;
    this.#searched.set(path, state);
    return undefined;
  }
}

function isVersionList(body: unknown): boolean {
  return Array.isArray(body) && body.every(Number.isInteger);
}
