import { reportIfProgrammingError } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { snapshot } from '../base/objects.ts';
import { refuseData, SchemaError } from '../base/schema-error.ts';
import { unknownFieldOf } from '../protobuf/encode.ts';
import { ProtobufSchema } from '../protobuf/protobuf-schema.ts';
import { encodeFramed } from '../records/framed-record.ts';
import { assertNoWriteTransforms } from '../records/write-rules.ts';
import type { readRegistered } from './registered-schemas.ts';

export type Registered = Awaited<ReturnType<typeof readRegistered>>;

interface EncoderOptions {
  readonly message?: string | undefined;
  readonly ignoreRules: boolean;
}

/** Each unknown field causes one request in this time, so that invalid values do not flood the registry. */
const lookupIntervalMs = 5000;
/** Further unknown fields are refused without a request. */
const maxLookupsPerInterval = 16;

/**
 * Encodes with the version of a subject that a codec has fetched. A Protobuf value with a field that only the subject's
 * current version has, such as one that another process has decoded, is encoded with that version.
 */
export class SubjectEncoder {
  readonly #fetched: Registered;
  readonly #readCurrent: () => Promise<Registered>;
  readonly #options: EncoderOptions;
  readonly #lookups = new Map<string, Promise<unknown>>();
  #intervalEndMs = 0;
  #later: Registered | undefined;

  constructor(fetched: Registered, readCurrent: () => Promise<Registered>, options: EncoderOptions) {
    this.#fetched = fetched;
    this.#readCurrent = readCurrent;
    this.#options = options;
  }

  encode(value: unknown): Uint8Array | Promise<Uint8Array> {
    try {
      return this.#encodeWith(this.#fetched, value, this.#options.message);
    } catch (thrown) {
      const { schema } = this.#fetched;
      if (!(schema instanceof ProtobufSchema && isUnknownField(thrown))) throw thrown;
      return this.#encodeLater(snapshot(value), this.#options.message ?? schema.typeName, thrown);
    }
  }

  async #encodeLater(value: unknown, message: string, refusal: SchemaError): Promise<Uint8Array> {
    const attempt = (): Uint8Array | SchemaError => {
      try {
        return this.#later === undefined ? refusal : this.#encodeWith(this.#later, value, message);
      } catch (thrown) {
        if (isUnknownField(thrown)) return thrown;
        throw thrown;
      }
    };
    const first = attempt();
    if (!(first instanceof SchemaError)) return first;
    await this.#lookUp(unknownFieldOf(first) ?? '');
    const second = attempt();
    if (!(second instanceof SchemaError)) return second;
    return refuseData(
      `${second.message}; if another process has decoded it from a newer version, set protobufFields to 'fetched' there`,
    );
  }

  async #lookUp(field: string): Promise<void> {
    const nowMs = nodeClock.monotonicMs();
    if (nowMs >= this.#intervalEndMs) {
      this.#lookups.clear();
      this.#intervalEndMs = nowMs + lookupIntervalMs;
    }
    if (!this.#lookups.has(field) && this.#lookups.size < maxLookupsPerInterval) {
      // Without a response, the refusal stands.
      const lookup = this.#readCurrent().then((current) => {
        if (current.id !== this.#fetched.id && current.schema instanceof ProtobufSchema) this.#later = current;
      }, reportIfProgrammingError);
      this.#lookups.set(field, lookup);
    }
    await this.#lookups.get(field);
  }

  #encodeWith({ id, schema, ruleSet }: Registered, value: unknown, message: string | undefined): Uint8Array {
    if (!this.#options.ignoreRules) assertNoWriteTransforms(ruleSet);
    return encodeFramed(schema, id, value, message === undefined ? {} : { message });
  }
}

function isUnknownField(thrown: unknown): thrown is SchemaError {
  return thrown instanceof SchemaError && unknownFieldOf(thrown) !== undefined;
}
