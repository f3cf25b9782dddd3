import { requireBytes } from '@streambus/runtime';
import { checkSource } from '../base/check-arguments.ts';
import { defaultRoles, type Incompatibility, type Roles } from '../base/incompatibility.ts';
import type { DecodeOptions, ParseOptions, Schema, SchemaReference } from '../base/schema.ts';
import { SchemaError } from '../base/schema-error.ts';
import { Comparison } from './compare.ts';
import { LogicalTypeComparison } from './compare-logical-types.ts';
import { createDecoder } from './decode.ts';
import { createEncoder } from './encode.ts';
import { createAvroExample } from './example.ts';
import { rabinFingerprint } from './fingerprint.ts';
import { formatCanonically, formatType } from './format.ts';
import { type AvroType, type NamedType, typeName } from './model.ts';
import { parseAvro } from './parse.ts';
import { fromStandardJson } from './standard-json.ts';
import { formatAvroTypes } from './types.ts';
import { createValidator } from './validate.ts';

/**
 * An Avro schema. Names consist of ASCII letters, digits and `_`; `lenient` also accepts others, and references that
 * repeat an equal `enum` or `fixed` type.
 *
 * Any string is a valid `uuid` and any number a time of day, and only `encode` checks the `precision` of a decimal.
 * If the logical types of writer and reader differ, a value keeps the writer's unit or scale, and a `date` is read as a
 * timestamp at midnight. `identity` drops the dot of an alias such as `.Old`, so a registry gives `.Old` and `Old` one id.
 */
export class AvroSchema implements Schema {
  readonly type = 'AVRO';
  readonly warnings: readonly string[];
  #validator: ((bytes: Uint8Array) => void) | undefined;
  readonly #named: readonly NamedType[];
  private readonly root: AvroType;
  /** Names of the types that are defined in referenced schemas. */
  private readonly external: ReadonlySet<string>;
  private encoder: ((value: unknown) => Uint8Array) | undefined;
  /** Cached decoders by writer schema, which may be this schema. */
  private readonly decoders = new WeakMap<AvroSchema, (bytes: Uint8Array) => unknown>();

  /** @throws SchemaError */
  constructor(text: string, references: readonly SchemaReference[] = [], options: ParseOptions = {}) {
    const { lenient } = checkSource(text, references, options);
    const { type, named, external, wrongDefaults, unenforced } = parseAvro(text, references, lenient);
    if (!lenient && wrongDefaults[0] !== undefined) throw new SchemaError('INVALID_SCHEMA', wrongDefaults[0]);
    this.warnings = [...wrongDefaults.map((problem) => `${problem}, and is ignored`), ...unenforced];
    this.root = type;
    this.#named = named;
    this.external = external;
  }

  get typeName(): string {
    return typeName(this.root);
  }

  get fieldNames(): readonly string[] {
    return this.#named.flatMap((type) =>
      type.kind === 'record' ? type.fields.map(({ name }) => `${type.name}.${name}`) : [],
    );
  }

  get text(): string {
    return formatType(this.root, { external: this.external, keepsDecimals: true, keepsAliasDots: true });
  }

  get identity(): string {
    return formatType(this.root, { external: this.external });
  }

  get normalized(): string {
    return formatType(this.root, { external: this.external, sorted: true });
  }

  /** The schema text with all referenced types inlined. */
  get resolved(): string {
    return formatType(this.root);
  }

  /** CRC-64-AVRO of the parsing canonical form, as in Avro's single-object encoding. */
  get fingerprint(): bigint {
    return rabinFingerprint(formatCanonically(this.root));
  }

  findReadProblems(writer: Schema, roles: Roles = defaultRoles, maxSteps?: number): Incompatibility[] {
    const comparison = new Comparison(roles, maxSteps);
    comparison.canRead(this.root, sameType(writer).root);
    return comparison.problems;
  }

  findMisreads(writer: Schema, roles: Roles = defaultRoles, maxSteps?: number): Incompatibility[] {
    const comparison = new LogicalTypeComparison(roles, maxSteps);
    comparison.canRead(this.root, sameType(writer).root);
    return comparison.misreads;
  }

  decode(bytes: Uint8Array, { writer = this }: DecodeOptions = {}): unknown {
    requireBytes(bytes, 'bytes');
    const schema = sameType(writer);
    let decode = this.decoders.get(schema);
    if (decode === undefined) {
      decode = createDecoder(schema.root, this.root);
      this.decoders.set(schema, decode);
    }
    return decode(bytes);
  }

  validate(bytes: Uint8Array): void {
    requireBytes(bytes, 'bytes');
    this.#validator ??= createValidator(this.root);
    this.#validator(bytes);
  }

  encode(value: unknown): Uint8Array {
    this.encoder ??= createEncoder(this.root);
    return this.encoder(value);
  }

  fromStandardJson(value: unknown): unknown {
    return fromStandardJson(this.root, value);
  }

  createExample(): unknown {
    return createAvroExample(this.root);
  }

  formatTypes(name = 'Value'): string {
    return formatAvroTypes(this.root, name);
  }
}

function sameType(schema: Schema): AvroSchema {
  if (schema instanceof AvroSchema) return schema;
  throw new SchemaError('INVALID_SCHEMA', `the schema of the writer is ${schema.type}, not AVRO`);
}
