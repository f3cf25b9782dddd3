import { reportIfProgrammingError, toError } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { collectOmissions, type Encoded, warnOfOmission } from '../base/added-fields.ts';
import { snapshot } from '../base/objects.ts';
import { refuseData, SchemaError } from '../base/schema-error.ts';
import { unknownFieldOf } from '../protobuf/encode.ts';
import { ProtobufSchema } from '../protobuf/protobuf-schema.ts';
import { encodeFramed } from '../records/framed-record.ts';
import { assertNoWriteTransforms } from '../records/write-rules.ts';
import type { readRegistered } from './registered-schemas.ts';
import type { Failure } from './registry-request.ts';

export type Registered = Awaited<ReturnType<typeof readRegistered>>;

export interface Encoder {
  encode(value: unknown): Uint8Array | Promise<Uint8Array>;
}

interface EncoderOptions {
  readonly message?: string | undefined;
  readonly ignoreRules: boolean;
}

/** Each unknown field causes one request in this time, so that invalid values do not flood the registry. */
const lookupIntervalMs = 5000;
/** Further unknown fields cause no request. */
const maxLookupsPerInterval = 16;

/**
 * Encodes with the version of a subject that a codec has fetched. The subject's current version is used for a value with
 * a field that the fetched one would omit or, in Protobuf, refuse.
 */
export class SubjectEncoder implements Encoder {
  readonly #fetched: Registered;
  readonly #readCurrent: () => Promise<Registered>;
  readonly #options: EncoderOptions;
  readonly #lookups = new Map<string, Promise<unknown>>();
  #intervalEndMs = 0;
  #later: Registered | undefined;
  /** Why the last lookup has failed, if it has. */
  #failure: Failure | undefined;

  constructor(fetched: Registered, readCurrent: () => Promise<Registered>, options: EncoderOptions) {
    this.#fetched = fetched;
    this.#readCurrent = readCurrent;
    this.#options = options;
  }

  encode(value: unknown): Uint8Array | Promise<Uint8Array> {
    try {
      const encoded = this.#encodeWith(this.#fetched, value, this.#options.message);
      return encoded.omitted.length === 0 ? encoded.bytes : this.#encodeOmitted(snapshot(value), encoded);
    } catch (thrown) {
      if (!(this.#fetched.schema instanceof ProtobufSchema && isUnknownField(thrown))) throw thrown;
      return this.#encodeRefused(snapshot(value), thrown);
    }
  }

  /** The fetched version has accepted the value, so neither a later one nor an outage makes it fail. */
  async #encodeOmitted(value: unknown, fetched: Encoded): Promise<Uint8Array> {
    const best = (): Encoded => {
      const later = this.#tryLater(value);
      return isEncoded(later) && later.omitted.length < fetched.omitted.length ? later : fetched;
    };
    const { bytes, omitted } = best();
    if (omitted.length === 0) return bytes;
    const lookup = this.#lookUp([...new Set(omitted)].join());
    // A silent registry would otherwise delay record after record.
    if (this.#failure === undefined) await lookup;
    return accept(best());
  }

  async #encodeRefused(value: unknown, refusal: SchemaError): Promise<Uint8Array> {
    const first = this.#tryLater(value) ?? refusal;
    if (isEncoded(first)) return this.#encodeOmitted(value, first);
    await this.#lookUp(unknownFieldOf(first) ?? '');
    const second = this.#tryLater(value) ?? refusal;
    if (isEncoded(second)) return accept(second);
    if (!isUnknownField(second)) throw second;
    const cause = this.#failure;
    if (cause !== undefined && 'retriable' in cause && cause.retriable === true) {
      const message = `${second.message}, and the subject's current version is unknown: ${cause.message}`;
      throw Object.assign(new Error(message, { cause }), { code: second.code, retriable: true });
    }
    return refuseData(
      `${second.message}; if another process has decoded it from a newer version, set protobufFields to 'fetched' there`,
    );
  }

  /** @returns undefined if no later version is known */
  #tryLater(value: unknown): Encoded | Error | undefined {
    const { schema } = this.#fetched;
    // A later version may begin with another message.
    const message = this.#options.message ?? (schema instanceof ProtobufSchema ? schema.typeName : undefined);
    try {
      return this.#later && this.#encodeWith(this.#later, value, message);
    } catch (thrown) {
      return toError(thrown);
    }
  }

  async #lookUp(field: string): Promise<void> {
    const nowMs = nodeClock.monotonicMs();
    if (nowMs >= this.#intervalEndMs) {
      this.#lookups.clear();
      this.#intervalEndMs = nowMs + lookupIntervalMs;
    }
    if (!this.#lookups.has(field) && this.#lookups.size < maxLookupsPerInterval)
      this.#lookups.set(field, this.#refresh());
    await this.#lookups.get(field);
  }

  async #refresh(): Promise<void> {
    try {
      const current = await this.#readCurrent();
      const { id, schema } = this.#fetched;
      this.#later = current.id !== id && current.schema.constructor === schema.constructor ? current : undefined;
      this.#failure = undefined;
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      this.#failure = thrown as Failure;
    }
  }

  #encodeWith({ id, schema, ruleSet }: Registered, value: unknown, message: string | undefined): Encoded {
    if (!this.#options.ignoreRules) assertNoWriteTransforms(ruleSet);
    return collectOmissions(() => encodeFramed(schema, id, value, message === undefined ? {} : { message }));
  }
}

function isEncoded(result: Encoded | Error | undefined): result is Encoded {
  return result !== undefined && 'omitted' in result;
}

function accept({ bytes, omitted }: Encoded): Uint8Array {
  for (const name of omitted) warnOfOmission(name);
  return bytes;
}

function isUnknownField(thrown: unknown): thrown is SchemaError {
  return thrown instanceof SchemaError && unknownFieldOf(thrown) !== undefined;
}
