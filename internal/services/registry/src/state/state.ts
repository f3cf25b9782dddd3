import type { SchemaRecord, StoredSchemaRecord } from '../ports/schema-log.ts';
import { Context } from './context.ts';
import { type ExtrasSize, measureExtras } from './extras.ts';
import { type Config, isSameContent, type Mode, type Version, type VersionReference } from './model.ts';
import { type Change, isReservation, parseRecord, skippedIdsRecord } from './records.ts';
import { contextBytes, deletedIdBytes, schemaBytes, settingBytes, versionBytes } from './sizes.ts';
import { Subject } from './subject.ts';
import { defaultContext, parseSubject, pseudoContextOf, subjectInContext } from './subject-name.ts';

/** The state built from the records of `_schemas`. Nothing else changes it. */
export class RegistryState {
  readonly subjects: Map<string, Subject> = new Map<string, Subject>();
  readonly configs: Map<string, Config> = new Map<string, Config>();
  readonly modes: Map<string, Mode> = new Map<string, Mode>();
  readonly #contexts = new Map<string, Context>([[defaultContext, new Context(defaultContext)]]);
  /** The number of subjects by {@link pseudoContextOf}. */
  readonly #pseudoContexts = new Map<string, number>();
  /** Versions that refer to a version, by its subject and number. */
  readonly #users = new Map<string, Set<Version>>();
  /** Ids that may be in use: the `skip` ids after the highest known one, and all ids up to `above`. */
  #skipped = { skip: 0, above: 0 };
  /** The offset of the latest record that skips ids; -1 if there is none. */
  skippedAtOffset = -1;
  #largestExtras: ExtrasSize = { values: 0, characters: 0 };
  /** Changes with each change of a version. */
  revision = 0;
  /** Changes when a version is removed or replaced, so that references may lead elsewhere. */
  removals = 0;
  /** The estimated memory of the state. */
  heldBytes = 0;

  /** @param parsedValue - see `parseRecord` @throws Error if the record is not a schema registry record */
  apply(record: StoredSchemaRecord, parsedValue?: unknown): void {
    const change = parseRecord(record, parsedValue);
    if (change?.kind === 'SKIP_IDS') this.skippedAtOffset = record.offset;
    if (change !== undefined) this.#change(change, record.timestampMs);
  }

  /** No version has a larger `metadata` or `ruleSet`. */
  get largestExtras(): ExtrasSize {
    return this.#largestExtras;
  }

  /** Whether new schemas already get ids in another range than this id. */
  skipsOver(id: number): boolean {
    return this.#skipped.skip > 0 || this.#skipped.above > id;
  }

  findContext(name: string): Context | undefined {
    return this.#contexts.get(name);
  }

  hasPseudoContext(name: string): boolean {
    return this.#pseudoContexts.has(name);
  }

  /** An unknown context is empty and is not kept, because any client can make up a name. Ask again after waiting. */
  context(name: string): Context {
    return this.#contexts.get(name) ?? new Context(name);
  }

  /** How much {@link heldBytes} grows with a new version. */
  bytesAddedBy(version: Pick<Version, 'subject' | 'schema'>): number {
    const isKnown = this.findContext(parseSubject(version.subject).context)?.get(version.schema.id) !== undefined;
    return versionBytes(version) + (isKnown ? 0 : schemaBytes(version.schema));
  }

  largestSubject(): Subject | undefined {
    let largest: Subject | undefined;
    for (const subject of this.subjects.values()) if (subject.heldBytes > (largest?.heldBytes ?? 0)) largest = subject;
    return largest;
  }

  #openContext(name: string): Context {
    let context = this.#contexts.get(name);
    if (context === undefined) {
      context = new Context(name);
      this.#contexts.set(name, context);
      this.heldBytes += contextBytes(name);
    }
    return context;
  }

  /** The id for a new schema of a context, and the records to write in the same batch as that schema. */
  nextId({ maxId }: Context): { readonly id: number; readonly records: readonly SchemaRecord[] } {
    const { skip, above } = this.#skipped;
    if (skip === 0) return { id: Math.max(maxId, above) + 1, records: [] };
    // Whole contexts may be missing, so every context continues above the highest id of all contexts.
    const last = [...this.#contexts.values()].reduce((highest, one) => Math.max(highest, one.maxId), above) + skip;
    return { id: last + 1, records: [skippedIdsRecord(last)] };
  }

  /** The names of all contexts with subjects, and of the default one. */
  contextNames(): string[] {
    const used = [...this.#contexts.values()].filter(({ name, size }) => size > 0 || name === defaultContext);
    return used.map(({ name }) => name).sort();
  }

  /** The versions whose schemas refer to a version. */
  usersOf({ subject, version }: Version): readonly Version[] {
    return [...(this.#users.get(`${subject}|${version}`) ?? [])];
  }

  #change(change: Change, timestampMs: number): void {
    switch (change.kind) {
      case 'SCHEMA':
        this.#setVersion({ ...change.version, timestampMs });
        return;
      case 'REMOVE':
        this.#removeVersion(change.subject, change.version);
        return;
      case 'DELETE_SUBJECT':
        this.#deleteSubject(change.subject, change.version);
        return;
      case 'CLEAR_SUBJECT':
        for (const { version, isDeleted } of this.subjects.get(change.subject)?.versions.slice() ?? []) {
          if (isDeleted) this.#removeVersion(change.subject, version);
        }
        return;
      case 'SKIP_IDS':
        this.#skipped = change;
        return;
      case 'DELETED_ID':
        if (this.#openContext(change.context).noteDeleted(change.id, change.guid)) this.heldBytes += deletedIdBytes;
        return;
      case 'CONFIG':
        this.#setSetting(this.configs, change.subject, change.config);
        return;
      case 'MODE':
        this.#setSetting(this.modes, change.subject, change.mode);
    }
  }

  #setSetting<Setting extends Config | Mode>(
    all: Map<string, Setting>,
    place: string,
    setting: Setting | undefined,
  ): void {
    this.heldBytes += settingBytes(place, setting) - settingBytes(place, all.get(place));
    if (setting === undefined) all.delete(place);
    else all.set(place, setting);
  }

  #deleteSubject(name: string, upTo: number): void {
    const subject = this.subjects.get(name);
    if (subject === undefined) return;
    subject.deletedUpTo = upTo;
    for (const version of subject.versions.slice())
      if (version.version <= upTo && !version.isDeleted) this.#setVersion({ ...version, isDeleted: true });
  }

  #setVersion(given: Version): void {
    const context = this.#openContext(parseSubject(given.subject).context);
    if (isReservation(given.subject)) {
      context.maxId = Math.max(context.maxId, given.schema.id);
      return;
    }
    for (const extras of [given.schema.metadata, given.schema.ruleSet]) if (extras) this.#noteSize(extras);
    // Versions with the same id share the schema in memory.
    const known = context.get(given.schema.id)?.schema;
    const version = known !== undefined && isSameContent(known, given.schema) ? { ...given, schema: known } : given;
    let subject = this.subjects.get(version.subject);
    if (subject === undefined) {
      subject = new Subject(version.subject);
      this.subjects.set(version.subject, subject);
      this.#countSubject(version.subject, 1);
    }
    const replaced = subject.set(version);
    subject.heldBytes += ownBytes(version) - (replaced === undefined ? 0 : ownBytes(replaced));
    this.revision++;
    this.heldBytes += this.bytesAddedBy(version);
    context.add(version);
    if (replaced !== undefined) this.#forget(replaced);
    for (const used of version.schema.references) {
      const place = placeOf(used, version);
      const users = this.#users.get(place);
      if (users === undefined) this.#users.set(place, new Set([version]));
      else users.add(version);
    }
  }

  #noteSize(extras: object): void {
    const [size, largest] = [measureExtras(extras), this.#largestExtras];
    this.#largestExtras = {
      values: Math.max(size.values, largest.values),
      characters: Math.max(size.characters, largest.characters),
    };
  }

  #removeVersion(name: string, number: number): void {
    const subject = this.subjects.get(name);
    const version = subject?.remove(number);
    if (subject === undefined || version === undefined) return;
    subject.heldBytes -= ownBytes(version);
    this.#forget(version);
    if (subject.versions.length > 0) return;
    this.subjects.delete(name);
    this.#countSubject(name, -1);
  }

  #countSubject(subject: string, change: number): void {
    const name = pseudoContextOf(subject);
    if (name === undefined) return;
    const count = (this.#pseudoContexts.get(name) ?? 0) + change;
    if (count === 0) this.#pseudoContexts.delete(name);
    else this.#pseudoContexts.set(name, count);
  }

  #forget(version: Version): void {
    this.revision++;
    this.removals++;
    const context = this.context(parseSubject(version.subject).context);
    const { schema } = context.get(version.schema.id) ?? version;
    context.remove(version);
    this.heldBytes -= this.bytesAddedBy({ subject: version.subject, schema });
    for (const used of version.schema.references) {
      const place = placeOf(used, version);
      const users = this.#users.get(place);
      users?.delete(version);
      if (users?.size === 0) this.#users.delete(place);
    }
  }
}

function ownBytes(version: Version): number {
  return versionBytes(version) + schemaBytes(version.schema);
}

/** A referenced subject without a context is in the context of the referring schema. */
function placeOf({ subject, version }: VersionReference, user: Version): string {
  return `${subjectInContext(subject, parseSubject(user.subject).context)}|${version}`;
}
