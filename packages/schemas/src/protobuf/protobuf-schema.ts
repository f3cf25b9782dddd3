import type { DescFile, DescMessage } from '@bufbuild/protobuf';
import { requireBytes } from '@streambus/runtime';
import { checkSource } from '../base/check-arguments.ts';
import { ExampleBudget } from '../base/example-budget.ts';
import { defaultRoles, type Incompatibility, type Roles } from '../base/incompatibility.ts';
import { setOwn } from '../base/json.ts';
import type { DecodeOptions, MessageOptions, ParseOptions, Schema, SchemaReference } from '../base/schema.ts';
import { refuseData, SchemaError } from '../base/schema-error.ts';
import { ProtoComparison } from './compare.ts';
import { type CompiledFile, compile, formatSource, serialize } from './compile.ts';
import { decodeMessage, defaultOf, skipsFields } from './decode.ts';
import { encodeMessage } from './encode.ts';
import { formatProto } from './format.ts';
import { reducedFormsOf, sortOptionStatements } from './legacy-forms.ts';
import { findByIndexes, indexesOf } from './message-indexes.ts';
import { type Field, isMessage, type Message, messageOf } from './model.ts';
import { checkRequiredFields } from './required-fields.ts';
import { fromStandardJson } from './standard-json.ts';
import { formatMessageTypes } from './types.ts';
import { validateMessage } from './validate.ts';
import { isConverted } from './well-known-values.ts';

/** Returns the model of a schema's message. It is no method, because the class is public and the model is not. */
export let modelOf: (schema: ProtobufSchema, message: string) => Message;

/** Deeper messages are left out, so that the example stays within the nesting limit of records. */
const maxExampleDepth = 100;

/**
 * A Protobuf schema: the text of a .proto file, or a `FileDescriptorProto` in base64. A file and its descriptor have
 * the same `identity`. A file with nothing but one `import public` has the messages of the imported file.
 *
 * A file that breaks a rule of protoc is rejected. With `lenient` it is accepted if its records can be read, and
 * `serialized` lacks its invalid options. A map that is spelled out with `option map_entry = true` is always accepted,
 * and its value is an array of `{ key, value }`. An option cannot set one message both in braces and by a path, and
 * imports and reserved names take no escape sequences.
 *
 * Strings must be UTF-8, also in proto2. A number that a closed enum does not define counts as absent. A
 * `google.protobuf.Value` holds doubles, so `encode` rejects a `bigint` that it would round.
 */
export class ProtobufSchema implements Schema {
  readonly type = 'PROTOBUF';
  readonly warnings: readonly string[] = [];
  readonly #compiled: CompiledFile;
  readonly #references: readonly SchemaReference[];
  readonly #recordFile: DescFile;
  /** Most records have the message of the one before. */
  #validated: { readonly name: string | undefined; readonly message: Message } | undefined;

  static {
    modelOf = (schema, message) => messageOf(schema.#findMessage(message));
  }

  /** @throws SchemaError */
  constructor(text: string, references: readonly SchemaReference[] = [], options: ParseOptions = {}) {
    const { lenient } = checkSource(text, references, options);
    this.#compiled = compile(text, references, lenient);
    this.#references = references;
    this.#recordFile = recordFileOf(this.#compiled);
  }

  get typeName(): string {
    return this.#recordFile.messages[0]?.typeName ?? '';
  }

  get fieldNames(): readonly string[] {
    return [...this.#compiled.registry].flatMap((type) => {
      if (type.kind === 'extension') return [type.typeName];
      return type.kind === 'message' ? type.fields.map(({ name }) => `${type.typeName}.${name}`) : [];
    });
  }

  get text(): string {
    return formatSource(this.#compiled.source);
  }

  get normalized(): string {
    const { proto, registry } = this.#compiled;
    return formatProto(proto, { registry, canonical: true, sorted: true });
  }

  get identity(): string {
    const { proto, registry } = this.#compiled;
    return formatProto(proto, { registry, canonical: true });
  }

  /**
   * `identity` and `normalized` of the forms in which a registry may have stored this schema after dropping parts of
   * it: the options of oneofs, and for a descriptor also services, extensions, reserved ranges and most other options.
   */
  get reducedForms(): readonly Pick<Schema, 'identity' | 'normalized'>[] {
    const { proto, registry, isFromDescriptor } = this.#compiled;
    return reducedFormsOf(proto, isFromDescriptor).map((reduced) => ({
      identity: formatProto(reduced, { registry, canonical: true }),
      normalized: formatProto(reduced, { registry, canonical: true, sorted: true }),
    }));
  }

  /** `normalized` of the form in which a registry may have stored this schema after sorting its repeated options. */
  get normalizedWithSortedOptions(): string | undefined {
    const sorted = sortOptionStatements(this.#compiled.source);
    return sorted && new ProtobufSchema(sorted, this.#references, { lenient: true }).normalized;
  }

  /**
   * The whole `FileDescriptorProto` in base64, without the descriptors of imports.
   *
   * @throws SchemaError INVALID_SCHEMA if a leniently parsed file has tags in a malformed option
   */
  get serialized(): string {
    return Buffer.from(serialize(this.#compiled)).toString('base64');
  }

  findReadProblems(writer: Schema, roles: Roles = defaultRoles, maxSteps?: number): Incompatibility[] {
    return this.#compareWith(writer, roles, maxSteps).problems;
  }

  findMisreads(writer: Schema, roles: Roles = defaultRoles, maxSteps?: number): Incompatibility[] {
    return this.#compareWith(writer, roles, maxSteps).misreads;
  }

  #compareWith(writer: Schema, roles: Roles, maxSteps: number | undefined): ProtoComparison {
    if (!(writer instanceof ProtobufSchema)) {
      throw new SchemaError('INVALID_SCHEMA', `the schema of the writer is ${writer.type}, not PROTOBUF`);
    }
    const comparison = new ProtoComparison(roles, maxSteps);
    // Confluent's registry compares the files themselves, and so rejects moving messages behind a public import.
    const [isWrapper, wasWrapper] = [this, writer].map((schema) => schema.#recordFile !== schema.#compiled.file);
    if (!isWrapper || !wasWrapper) comparison.compareFiles(this.#compiled.file, writer.#compiled.file);
    if (wasWrapper && comparison.problems.length === 0) comparison.compareFiles(this.#recordFile, writer.#recordFile);
    return comparison;
  }

  /** Checks a record without building its value. Unlike `decode`, it needs `required` fields. @throws SchemaError INVALID_DATA */
  validate(bytes: Uint8Array, { message }: MessageOptions = {}): void {
    requireBytes(bytes, 'bytes');
    if (this.#validated === undefined || this.#validated.name !== message)
      this.#validated = { name: message, message: messageOf(this.#findMessage(message)) };
    const type = this.#validated.message;
    if (validateMessage(bytes, type).mayLackRequired) checkRequiredFields(bytes, type);
  }

  /** Protobuf's wire format is self-describing enough that decoding does not need the writer's schema. */
  decode(bytes: Uint8Array, { message }: DecodeOptions & MessageOptions = {}): unknown {
    requireBytes(bytes, 'bytes');
    return decodeMessage(bytes, messageOf(this.#findMessage(message)));
  }

  /** Whether a record has extensions or unknown fields, which `decode` omits. @throws SchemaError INVALID_DATA */
  hasUnknownFields(bytes: Uint8Array, { message }: MessageOptions = {}): boolean {
    requireBytes(bytes, 'bytes');
    return skipsFields(bytes, messageOf(this.#findMessage(message)));
  }

  encode(value: unknown, { message }: MessageOptions = {}): Uint8Array {
    return encodeMessage(value, messageOf(this.#findMessage(message)));
  }

  fromStandardJson(value: unknown, { message }: MessageOptions = {}): unknown {
    return fromStandardJson(messageOf(this.#findMessage(message)), value, (name) => {
      const found = this.#compiled.registry.getMessage(name);
      return found && messageOf(found);
    });
  }

  createExample({ message }: MessageOptions = {}): unknown {
    return createMessageExample(messageOf(this.#findMessage(message)));
  }

  formatTypes(_name?: string, { message }: MessageOptions = {}): string {
    return formatMessageTypes(messageOf(this.#findMessage(message)));
  }

  /**
   * Resolves message indexes to a full name. The first index selects a top-level message, the next a nested one,
   * etc.
   *
   * @param content - the encoded message. It decides if the indexes are ambiguous, because some serializers count
   * the entries of maps as nested messages and others do not.
   */
  messageAt(place: readonly number[], content?: Uint8Array): string | undefined {
    return findByIndexes(this.#recordFile, place, content)?.typeName;
  }

  /** The inverse of {@link messageAt}. @throws SchemaError INVALID_DATA if the message does not exist */
  placeOf(message?: string): readonly number[] {
    return indexesOf(this.#findMessage(message));
  }

  #findMessage(name: string | undefined): DescMessage {
    const file = this.#recordFile;
    const found = name === undefined ? file.messages[0] : this.#compiled.registry.getMessage(name);
    if (found?.file === file) return found;
    return refuseData(name === undefined ? 'the schema has no message' : `the schema has no message ${name}`);
  }
}

/** The file whose messages records use. As in Confluent's serializers, a lone `import public` stands for its file. */
function recordFileOf({ proto, file, registry }: CompiledFile): DescFile {
  const { messageType, enumType, service, extension, dependency, publicDependency } = proto;
  const isEmpty = [messageType, enumType, service, extension].every(({ length }) => length === 0);
  const isWrapper = isEmpty && dependency.length === 1 && publicDependency.length === 1;
  return (isWrapper ? registry.getFile(dependency[0] as string) : undefined) ?? file;
}

/** Creates a value with all fields of a message except recursive ones. @throws SchemaError if it is too large */
function createMessageExample(message: Message): unknown {
  return createMessage(message, new ExampleBudget(), new Set());
}

function createMessage(message: Message, budget: ExampleBudget, open: Set<Message>): unknown {
  budget.spend();
  if (isConverted(message)) return defaultOf(message);
  open.add(message);
  const value: Record<string, unknown> = {};
  const oneofs = new Set<string>();
  for (const field of message.fields) {
    const { type, oneof } = field;
    const isRepeating = isMessage(type) && (open.has(type) || open.size >= maxExampleDepth);
    if (isRepeating || (oneof !== undefined && oneofs.has(oneof))) continue;
    if (oneof !== undefined) oneofs.add(oneof);
    setOwn(value, field.name, createField(field, budget, open));
  }
  open.delete(message);
  return value;
}

function createField({ type, label, keyType }: Field, budget: ExampleBudget, open: Set<Message>): unknown {
  const value = isMessage(type) ? createMessage(type, budget, open) : createSingle(type);
  budget.spend();
  if (keyType !== undefined) return { [keyType === 'string' ? 'key' : keyType === 'bool' ? 'true' : '1']: value };
  return label === 'repeated' ? [value] : value;
}

function createSingle(type: Exclude<Field['type'], Message>): unknown {
  return typeof type === 'object' ? type.numbers.keys().next().value : defaultOf(type);
}
