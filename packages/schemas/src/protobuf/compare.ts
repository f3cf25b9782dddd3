import type { DescFile, DescMessage } from '@bufbuild/protobuf';
import { fieldPath, type Incompatibility, type Roles } from '../base/incompatibility.ts';
import { deeper, maxComparisons, refuseComparison } from '../base/limits.ts';
import { PairResults } from '../base/pair-results.ts';
import {
  canBePacked,
  type Field,
  type FieldType,
  isMessage,
  type Message,
  messageOf,
  type ProtoEnum,
  scalars,
  Wire,
} from './model.ts';
import { findOneofClashes } from './oneof-clashes.ts';

/** Checks whether messages written with one .proto file can be read with another. */
export class ProtoComparison {
  readonly problems: Incompatibility[] = [];
  /** Names with another number, and narrower types. The wire format shows neither, so registries accept them. */
  readonly misreads: Incompatibility[] = [];
  readonly #comparedEnums = new Set<ProtoEnum>();
  readonly #roles: Roles;
  readonly #results = new PairResults<Message>();
  readonly #maxSteps: number;
  #steps = 0;

  constructor(roles: Roles, maxSteps: number = maxComparisons) {
    this.#roles = roles;
    this.#maxSteps = maxSteps;
  }

  compareFiles(reader: DescFile, writer: DescFile): void {
    const roles = this.#roles;
    if (reader.proto.package !== writer.proto.package) {
      const [own, other] = [reader.proto.package, writer.proto.package].map((name) => (name === '' ? 'none' : name));
      this.#report('PACKAGE_CHANGED', '', `the package is ${own} in ${roles.reader} and ${other} in ${roles.writer}`);
      return;
    }
    this.#compareMessages(reader.messages, writer.messages, 0);
  }

  /** A record can use any message of the file, so no message may be removed. */
  #compareMessages(readers: readonly DescMessage[], writers: readonly DescMessage[], depth: number): void {
    const byName = new Map(readers.map((message) => [message.name, message]));
    for (const writer of writers) {
      // The entry of a map is compared with its field.
      if (writer.proto.options?.mapEntry) continue;
      const reader = byName.get(writer.name);
      if (reader === undefined) {
        this.#report('MESSAGE_REMOVED', writer.typeName, `${this.#roles.reader} does not have the message`);
        continue;
      }
      this.#canRead(messageOf(reader), messageOf(writer), writer.typeName, depth);
      this.#compareMessages(reader.nestedMessages, writer.nestedMessages, deeper(depth));
    }
  }

  #canRead(reader: Message, writer: Message, path: string, depth: number): boolean {
    if (++this.#steps > this.#maxSteps) refuseComparison(this.#maxSteps);
    return this.#results.ask(reader, writer, () => {
      const start = this.problems.length;
      for (const field of reader.fields) {
        const written = writer.layout.byNumber.get(field.number);
        this.#compareField(asMap(field), written && asMap(written), path, deeper(depth));
        this.#compareNumbers(field, reader, writer, path);
      }
      this.#compareRemoved(reader, writer, path);
      this.problems.push(...findOneofClashes(reader, writer, path, this.#roles));
      return this.problems.length === start;
    });
  }

  #compareField(reader: Field, writer: Field | undefined, parent: string, depth: number): void {
    const roles = this.#roles;
    const path = fieldPath(parent, reader.name);
    if (writer === undefined) {
      if (reader.label === 'required')
        this.#report(
          'REQUIRED_FIELD_ADDED',
          path,
          `${roles.reader} requires a field that ${roles.writer} does not have`,
        );
      return;
    }
    if ((reader.keyType === undefined) !== (writer.keyType === undefined)) {
      this.#report('FIELD_KIND_CHANGED', path, `the field ${reader.number} is a map on one side only`);
      return;
    }
    const isDelimited = reader.wireType === Wire.startGroup;
    if (isMessage(reader.type) && isMessage(writer.type) && isDelimited !== (writer.wireType === Wire.startGroup)) {
      const side = isDelimited ? roles.reader : roles.writer;
      this.#report('FIELD_KIND_CHANGED', path, `the field ${reader.number} is a group or DELIMITED in ${side} only`);
      return;
    }
    if (reader.keyType !== undefined && writer.keyType !== undefined)
      this.#compareTypes(reader, reader.keyType, writer.keyType, `${path}{}`, depth);
    // Repeated numbers are packed and single numbers are not, so their encodings are incompatible.
    const isRepeated = reader.label === 'repeated';
    if (isRepeated !== (writer.label === 'repeated') && canBePacked(reader.type)) {
      this.#report(
        'FIELD_NUMERIC_LABEL_CHANGED',
        path,
        `the field ${reader.number} is repeated in ${isRepeated ? roles.reader : roles.writer} only`,
      );
      return;
    }
    // Parsers reject a record that lacks a required field. The opposite change is safe.
    if (reader.label === 'required' && writer.label !== 'required')
      this.#report('REQUIRED_FIELD_ADDED', path, `the field ${reader.number} is required in ${roles.reader} only`);
    this.#compareTypes(reader, reader.type, writer.type, path, depth);
    this.#compareCounts(reader, writer, path);
  }

  #compareCounts(reader: Field, writer: Field, path: string): void {
    if (writer.label !== 'repeated' || reader.label === 'repeated') return;
    const message = `the field ${reader.number} is repeated in ${this.#roles.writer} only, so several values become one`;
    this.misreads.push({ code: 'FIELD_RANGE_CHANGED', path, message });
  }

  #compareTypes(field: Field, reader: FieldType, writer: FieldType, path: string, depth: number): void {
    const roles = this.#roles;
    const difference = `the field ${field.number} is ${describe(reader)} in ${roles.reader} and ${describe(writer)} in ${roles.writer}`;
    if (isMessage(reader) && isMessage(writer)) {
      if (reader.fullName !== writer.fullName) this.#report('FIELD_NAMED_TYPE_CHANGED', path, difference);
      else this.#canRead(reader, writer, path, depth);
    } else if (isMessage(reader) || isMessage(writer)) this.#report('FIELD_KIND_CHANGED', path, difference);
    else if (encodingOf(reader) !== encodingOf(writer)) this.#report('FIELD_SCALAR_KIND_CHANGED', path, difference);
    else if (typeof reader !== 'string' && typeof writer !== 'string') this.#compareEnums(reader, writer, path);
    else if (!holdsAll(reader, writer))
      this.misreads.push({ code: 'FIELD_RANGE_CHANGED', path, message: `${difference}, so some values do not fit` });
  }

  #compareNumbers({ name, number }: Field, reader: Message, writer: Message, parent: string): void {
    const written = writer.layout.byName.get(name)?.number ?? number;
    if (written === number) return;
    if (isRetired(name, reader.layout.byNumber.get(written)?.name, writer.layout.byNumber.get(number)?.name)) return;
    const message = `the field has the number ${number} in ${this.#roles.reader} and ${written} in ${this.#roles.writer}`;
    this.misreads.push({ code: 'FIELD_NUMBER_CHANGED', path: fieldPath(parent, name), message });
  }

  #compareEnums(reader: ProtoEnum, writer: ProtoEnum, path: string): void {
    if (this.#comparedEnums.has(reader)) return;
    this.#comparedEnums.add(reader);
    for (const [name, number] of reader.numbers) {
      const written = writer.numbers.get(name) ?? number;
      if (written === number || isRetired(name, reader.names.get(written), writer.names.get(number))) continue;
      const message = `${name} has the number ${number} in ${this.#roles.reader} and ${written} in ${this.#roles.writer}`;
      this.misreads.push({ code: 'ENUM_NUMBER_CHANGED', path, message });
    }
  }

  #compareRemoved(reader: Message, writer: Message, parent: string): void {
    const roles = this.#roles;
    const { byNumber } = reader.layout;
    // Removing a whole oneof is compatible. One that was renamed is recognized by its remaining fields.
    const renamed = writer.fields.filter(({ number }) => byNumber.get(number)?.oneof !== undefined);
    const remaining = [...reader.fields, ...renamed];
    const oneofs = new Set(remaining.map(({ oneof }) => oneof));
    for (const field of writer.fields.filter(({ number }) => !byNumber.has(number))) {
      const path = fieldPath(parent, field.name);
      if (field.label === 'required')
        this.#report(
          'REQUIRED_FIELD_REMOVED',
          path,
          `${roles.reader} does not have the field, which ${roles.writer} requires`,
        );
      if (field.oneof !== undefined && oneofs.has(field.oneof))
        this.#report(
          'ONEOF_FIELD_REMOVED',
          path,
          `the oneof ${field.oneof} of ${roles.reader} does not have the field`,
        );
    }
  }

  #report(code: string, path: string, message: string): void {
    this.problems.push({ code, path, message });
  }
}

function describe(type: FieldType): string {
  return typeof type === 'string' ? type : type.fullName;
}

/** Types with the same wire encoding are compatible. */
function encodingOf(type: FieldType): string {
  return typeof type === 'string' ? scalars[type] : 'varint';
}

const widerTypes: Readonly<Record<string, readonly string[]>> = {
  bool: ['int32', 'uint32', 'int64', 'uint64'],
  int32: ['int64'],
  uint32: ['int64', 'uint64'],
  sint32: ['sint64'],
  string: ['bytes'],
};

/** For types of one wire encoding. An enum is read as an int32, and written only with its own numbers. */
function holdsAll(reader: Exclude<FieldType, Message>, writer: Exclude<FieldType, Message>): boolean {
  const own = typeof reader === 'string' ? reader : 'int32';
  if (typeof writer === 'string') return own === writer || widerTypes[writer]?.includes(own) === true;
  return (
    own.startsWith('int') || [...writer.names.keys()].every((number) => number >= 0 && (own !== 'bool' || number <= 1))
  );
}

/** Confluent's tools write a map as a repeated field whose message has `option map_entry = true`. */
function asMap(field: Field): Field {
  const { type, label } = field;
  if (label !== 'repeated' || !isMessage(type) || !type.isMapEntry) return field;
  const [key, value] = [1, 2].map((number) => type.layout.byNumber.get(number)?.type);
  return typeof key === 'string' && value !== undefined ? { ...field, label: '', keyType: key, type: value } : field;
}

/**
 * Whether a name has moved to an unused number, while its former number stays under a name such as `old_total`. No
 * value is then lost or taken for another. Either schema may be the newer one.
 *
 * @param holders - what each schema calls the number that the name has in the other one
 */
function isRetired(name: string, ...holders: readonly (string | undefined)[]): boolean {
  const [holder, other] = holders.filter((each) => each !== undefined);
  if (holder === undefined || other !== undefined) return false;
  const mark = '(?:old|legacy|deprecated|obsolete|v\\d+)';
  return new RegExp(`^(?:${mark}_?${name}|${name}_?${mark})$`, 'i').test(holder);
}
