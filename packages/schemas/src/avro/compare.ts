import { fieldPath, type Incompatibility, type Roles } from '../base/incompatibility.ts';
import { deeper, maxComparisons, refuseComparison } from '../base/limits.ts';
import { PairResults } from '../base/pair-results.ts';
import { pushAll } from '../base/push-all.ts';
import { encodeDefault } from './defaults.ts';
import {
  type AvroType,
  type EnumType,
  type Field,
  isNamed,
  type NamedType,
  type RecordType,
  simpleName,
  typeName,
  type UnionType,
} from './model.ts';

/** Type promotion: the other writer kinds that each reader kind can read. */
const promotions: Partial<Record<AvroType['kind'], readonly AvroType['kind'][]>> = {
  long: ['int'],
  float: ['int', 'long'],
  double: ['int', 'long', 'float'],
  bytes: ['string'],
  string: ['bytes'],
};

/** Finds the writer's field that matches the name or an alias of a reader's field. */
export function findWriterField(writer: ReadonlyMap<string, Field>, reader: Field): Field | undefined {
  for (const name of [reader.name, ...reader.aliases]) {
    const field = writer.get(name);
    if (field !== undefined) return field;
  }
  return undefined;
}

export function fieldsByName({ fields }: RecordType): ReadonlyMap<string, Field> {
  return new Map(fields.map((field) => [field.name, field]));
}

/**
 * As in the Apache Avro library, names are compared without their namespaces, but the reader's aliases are compared
 * with their namespaces.
 */
export function namesMatch(reader: NamedType, writer: NamedType): boolean {
  return simpleName(reader.name) === simpleName(writer.name) || reader.aliases.includes(writer.name);
}

const exactKey = (kind: NamedType['kind'], fullName: string): string => `${kind} ${fullName}`;

/**
 * Indexes the branches by simple name and by {@link exactKey}, because a union may have thousands of records. Unnamed
 * types have the key ''.
 */
function branchesByName({ branches }: UnionType): ReadonlyMap<string, readonly AvroType[]> {
  const byName = new Map<string, AvroType[]>();
  for (const branch of branches) {
    const names = isNamed(branch)
      ? [branch.name, ...branch.aliases].flatMap((name) => [simpleName(name), exactKey(branch.kind, name)])
      : [''];
    for (const name of new Set(names)) {
      const known = byName.get(name);
      if (known === undefined) byName.set(name, [branch]);
      else known.push(branch);
    }
  }
  return byName;
}

/**
 * Checks whether a reader's types can read a writer's types. One instance can check many pairs; results are
 * memoized.
 */
export class Comparison {
  /** The incompatibilities found so far. */
  readonly problems: Incompatibility[] = [];
  protected readonly roles: Roles;
  readonly #maxSteps: number;
  #steps = 0;
  readonly #branches = new Map<UnionType, ReadonlyMap<string, readonly AvroType[]>>();
  readonly #results = new PairResults<RecordType>();

  constructor(roles: Roles, maxSteps: number = maxComparisons) {
    this.roles = roles;
    this.#maxSteps = maxSteps;
  }

  canRead(reader: AvroType, writer: AvroType, path = '', depth = 0): boolean {
    if (++this.#steps > this.#maxSteps) refuseComparison(this.#maxSteps);
    if (writer.kind === 'union') {
      // every() would stop at the first unreadable branch, and all of them must be reported.
      return writer.branches.filter((branch) => !this.canRead(reader, branch, path, deeper(depth))).length === 0;
    }
    if (reader.kind === 'union') return this.#readAsUnion(reader, writer, path, depth);
    if (reader.kind !== writer.kind) {
      return (
        promotions[reader.kind]?.includes(writer.kind) ||
        this.#report(
          'TYPE_MISMATCH',
          path,
          `${this.roles.reader} has ${typeName(reader)}, ${this.roles.writer} has ${typeName(writer)}`,
        )
      );
    }
    if (reader.kind === 'array')
      return this.canRead(reader.items, (writer as typeof reader).items, `${path}[]`, deeper(depth));
    if (reader.kind === 'map')
      return this.canRead(reader.values, (writer as typeof reader).values, `${path}{}`, deeper(depth));
    return !isNamed(reader) || this.#readNamed(reader, writer as NamedType, path, depth);
  }

  /**
   * Returns the branches that might read the writer's type. For a named type, they must match by name or alias.
   * A namesake from another namespace counts only if no branch has the full name, because readers prefer that branch.
   */
  candidates(union: UnionType, writer: AvroType): readonly AvroType[] {
    let branches = this.#branches.get(union);
    if (branches === undefined) {
      branches = branchesByName(union);
      this.#branches.set(union, branches);
    }
    if (!isNamed(writer)) return branches.get('') ?? [];
    return branches.get(exactKey(writer.kind, writer.name)) ?? branches.get(simpleName(writer.name)) ?? [];
  }

  #readAsUnion(reader: UnionType, writer: AvroType, path: string, depth: number): boolean {
    const start = this.problems.length;
    let reasons: Incompatibility[] = [];
    for (const branch of this.candidates(reader, writer)) {
      const canRead = this.canRead(branch, writer, path, depth);
      const problems = this.problems.splice(start);
      if (canRead) return true;
      // Report only the problems of the branch of the same kind, which is most likely the intended one.
      if (branch.kind === writer.kind) reasons = problems;
    }
    pushAll(this.problems, reasons);
    if (reasons.length > 0) return false;
    const roles = this.roles;
    return this.#report(
      'MISSING_UNION_BRANCH',
      path,
      `the union of ${roles.reader} lacks ${typeName(writer)}, which ${roles.writer} has`,
    );
  }

  #readNamed(reader: NamedType, writer: NamedType, path: string, depth: number): boolean {
    const roles = this.roles;
    if (!namesMatch(reader, writer)) {
      return this.#report(
        'NAME_MISMATCH',
        path,
        `${roles.reader} has the ${reader.kind} ${reader.name}, ${roles.writer} has ${writer.name}; an alias in ${roles.reader} allows another name`,
      );
    }
    if (reader.kind === 'record') return this.#readRecord(reader, writer as RecordType, path, depth);
    if (reader.kind === 'enum') return this.#readEnum(reader, writer as EnumType, path);
    const size = (writer as typeof reader).size;
    return (
      reader.size === size ||
      this.#report('FIXED_SIZE_MISMATCH', path, `${roles.reader} has ${reader.size} bytes, ${roles.writer} has ${size}`)
    );
  }

  #readEnum(reader: EnumType, writer: EnumType, path: string): boolean {
    const known = new Set(reader.symbols);
    const unknown = writer.symbols.filter((symbol) => !known.has(symbol));
    if (unknown.length === 0 || reader.default !== undefined) return true;
    const list = `${unknown.slice(0, 5).join(', ')}${unknown.length > 5 ? ', ...' : ''}`;
    return this.#report(
      'MISSING_ENUM_SYMBOLS',
      path,
      `the enum ${reader.name} of ${this.roles.reader} lacks ${list}, and has no default`,
    );
  }

  #readRecord(reader: RecordType, writer: RecordType, path: string, depth: number): boolean {
    const canRead = this.#results.ask(reader, writer, () => {
      const fields = fieldsByName(writer);
      const wrong = reader.fields.filter(
        (field) => !this.#readField(field, findWriterField(fields, field), path, depth),
      );
      return wrong.length === 0;
    });
    if (canRead || this.problems.length > 0) return canRead;
    // The result is memoized, and its problems were discarded because another branch of a union could be read.
    const roles = this.roles;
    return this.#report(
      'TYPE_MISMATCH',
      path,
      `the record ${reader.name} of ${roles.reader} cannot read the fields of ${writer.name} of ${roles.writer}`,
    );
  }

  #readField(reader: Field, writer: Field | undefined, parent: string, depth: number): boolean {
    const path = fieldPath(parent, reader.name);
    if (writer !== undefined) return this.canRead(reader.type, writer.type, path, deeper(depth));
    if (encodeDefault(reader) !== undefined) return true;
    const roles = this.roles;
    return this.#report(
      'READER_FIELD_MISSING_DEFAULT_VALUE',
      path,
      `${roles.writer} does not have the field, and ${roles.reader} has no default for it`,
    );
  }

  #report(code: string, path: string, message: string): false {
    this.problems.push({ code, path, message });
    return false;
  }
}
