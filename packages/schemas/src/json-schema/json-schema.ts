import { checkFields, formatExactly, is, requireBytes } from '@streambus/runtime';
import { checkSource } from '../base/check-arguments.ts';
import { defaultRoles, type Incompatibility, type Roles } from '../base/incompatibility.ts';
import { isObject, type Json, own, parseJson, sortKeys } from '../base/json.ts';
import { checkExpressible } from '../base/objects.ts';
import { type Place, withPlace } from '../base/place.ts';
import type { ParseOptions, Schema, SchemaReference, TypeOptions } from '../base/schema.ts';
import { refuseData, SchemaError } from '../base/schema-error.ts';
import { encodeText } from '../binary/byte-writer.ts';
import { checkBuildable } from './build-limits.ts';
import { JsonComparison } from './compare.ts';
import { createJsonExample } from './example.ts';
import { explainProblems } from './explain-problems.ts';
import type { JsonNode } from './model.ts';
import { findRoundedNumbers } from './numbers.ts';
import { parseJsonSchema } from './parse.ts';
import { passesScan } from './scan.ts';
import { planOf, type ScanPlan } from './scan-plan.ts';
import { formatJsonTypes } from './types.ts';
import { adapt, validate, validateOmittingAdded } from './validate.ts';

/** Converts a value that another version has decoded, in place. It is not a method, because the class is public. */
export let adaptToSchema: (schema: JsonSchema, value: unknown, bytes: number) => unknown;

/**
 * A JSON Schema. Records are JSON documents.
 *
 * Keywords of later drafts are enforced in all drafts, whatever the `$vocabulary`. Not enforced are `format`,
 * `content…`, references to meta-schemas, and patterns with a lookaround, a backreference, more than 1,000 repetitions
 * or Java's escapes and classes. Values other than strings match all of these, so `not` and `oneOf` can reject them.
 * `warnings` also lists unknown keywords, except those that begin with `x-` or contain `.` or `:`. Decimals in the
 * schema are compared as doubles.
 *
 * In a comparison, a new option of a `oneOf` is incompatible if it contains an old one or is part of one, but not if
 * they overlap in part. A required property with a `default` counts as optional. Beside `unevaluatedProperties` and
 * `unevaluatedItems`, a change is incompatible unless everything provably stays evaluated.
 */
export class JsonSchema implements Schema {
  readonly type = 'JSON';
  private readonly json: Json;
  private readonly root: JsonNode;
  readonly #findWarnings: () => string[];
  #plan: ScanPlan | undefined;

  static {
    adaptToSchema = (schema, value, bytes) => {
      adapt(schema.root, value as Json, bytes);
      return value;
    };
  }

  /** @throws SchemaError */
  constructor(text: string, references: readonly SchemaReference[] = [], options: ParseOptions = {}) {
    const { lenient } = checkSource(text, references, options);
    this.json = parseJson(text);
    const { root, findWarnings } = parseJsonSchema(this.json, references, lenient);
    this.root = root;
    this.#findWarnings = () => [...findWarnings(), ...findRoundedNumbers(text)];
  }

  get warnings(): readonly string[] {
    return this.#findWarnings();
  }

  get typeName(): string {
    const title = isObject(this.json) ? own(this.json, 'title') : undefined;
    return typeof title === 'string' ? title : '';
  }

  get text(): string {
    return formatExactly(this.json);
  }

  get identity(): string {
    return this.text;
  }

  get normalized(): string {
    return formatExactly(sortKeys(this.json));
  }

  findReadProblems(
    writer: Schema,
    roles: Roles = defaultRoles,
    maxSteps?: number,
    strict?: boolean,
  ): Incompatibility[] {
    if (!(writer instanceof JsonSchema)) {
      throw new SchemaError('INVALID_SCHEMA', `the schema of the writer is ${writer.type}, not JSON`);
    }
    const comparison = new JsonComparison(roles, maxSteps, strict);
    comparison.canRead(this.root, writer.root);
    return explainProblems(comparison);
  }

  /** Parses a record and validates it against this schema, regardless of the schema it was written with. */
  decode(bytes: Uint8Array): unknown {
    requireBytes(bytes, 'bytes');
    const value = parseJson(decodeText(bytes), 'INVALID_DATA');
    validate(this.root, value, bytes.length);
    return value;
  }

  validate(bytes: Uint8Array): void {
    requireBytes(bytes, 'bytes');
    // `decode` skips the mark, so that stored records stay readable, but other deserializers throw.
    if (bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf)
      refuseData('the record begins with a byte order mark');
    this.#plan ??= planOf(this.root);
    if (passesScan(this.#plan, bytes)) return;
    checkBuildable(bytes);
    this.decode(bytes);
  }

  encode(value: unknown): Uint8Array {
    const text = formatExactly(value) as string | undefined;
    if (text === undefined) return refuseData('JSON cannot express the value');
    const place: Place = [];
    withPlace(place, () => checkExpressible(value, place));
    // Validate the serialized form, because toJSON() may have changed the value.
    const parsed = parseJson(text, 'INVALID_DATA');
    return encodeText(validateOmittingAdded(this.root, parsed, text.length, value) ? formatExactly(parsed) : text);
  }

  createExample(): unknown {
    return createJsonExample(this.root);
  }

  formatTypes(name = 'Value', optionsOrIndex: TypeOptions | number = {}): string {
    // `map` passes an index.
    const options = typeof optionsOrIndex === 'number' ? {} : optionsOrIndex;
    checkFields('formatTypes', options, {
      message: is.optional(is.string),
      requireDefaults: is.optional(is.boolean),
      plainNumbers: is.optional(is.boolean),
    });
    return formatJsonTypes(this.root, this.typeName === '' ? name : this.typeName, options);
  }
}

const decoder = new TextDecoder('utf-8', { fatal: true });

function decodeText(bytes: Uint8Array): string {
  try {
    return decoder.decode(bytes);
  } catch {
    return refuseData('the record is not UTF-8');
  }
}
