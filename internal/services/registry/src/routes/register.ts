import { isDeepStrictEqual } from 'node:util';
import { KeyedQueues } from '../base/keyed-queues.ts';
import { escapeInTurns } from '../base/long-text.ts';
import { refuse } from '../base/registry-error.ts';
import type { Body } from '../http/body.ts';
import { checkExtrasSize, importedExtrasLimit } from '../http/body-limits.ts';
import { readVersionProperty } from '../http/content.ts';
import type { Route, RouteRequest } from '../http/router.ts';
import type { Commit } from '../log/log-reader.ts';
import type { RegistryCaller } from '../ports/request.ts';
import { maxSchemaRecordBytes, type SchemaRecord } from '../ports/schema-log.ts';
import { checkFaultless, extrasOf, type GivenSchema, normalize, type Scope } from '../schemas/catalog.ts';
import { findIncomplete } from '../schemas/legacy-versions.ts';
import { metadataIdentity, rulesIdentity, versionProperty } from '../state/extras.ts';
import { findByGuid, guidOf } from '../state/guid.ts';
import { extrasNames, type SchemaContent, type StoredSchema, type Version } from '../state/model.ts';
import { reservationRecord, schemaRecord } from '../state/records.ts';
import { configInScope, modeInScope } from '../state/settings.ts';
import { parseSubject, subjectInContext } from '../state/subject-name.ts';
import { checkVersions, listReasons } from './compatibility.ts';
import { checkImportedId, checkNumbers, deletedIdRecords } from './ids.ts';
import { addExtras, addsExtras } from './merge-rules.ts';
import { readSchema } from './references.ts';
import { findRequestWarnings } from './registration-warnings.ts';
import { describeContent, describeVersion, json } from './responses.ts';
import { checkAccess, findSubject, nameVersion, type Services, scopeOf, targetSubject } from './services.ts';

/** A request to register a schema. */
interface Registration {
  readonly caller: RegistryCaller;
  readonly subject: string;
  readonly given: GivenSchema;
  /** The form that an import stores. It ignores the setting `normalize`, which moves messages that records name by position. */
  readonly imported: GivenSchema;
  readonly isNormalized: boolean;
  /** Allowed only in mode IMPORT, or if the schema already has this id. */
  readonly id: number | undefined;
  readonly version: number | undefined;
  /** Used only in mode IMPORT. */
  readonly guid: string | undefined;
  /** The value of {@link versionProperty}, which `given` lacks. Used only in lookups and in mode IMPORT. */
  readonly statedVersion: string | undefined;
  readonly mayReuseId: boolean;
}

/** A version, with what is not enforced if it is new. */
type Registered = Version & { readonly warnings?: readonly string[] };

/** Signals that the log has changed since a request was checked, so that it must be checked again. */
const outdated = Symbol('outdated');

const maxAttempts = 20;
/** The first metadata level at which all brokers parse the features that `findLevel14Feature` looks for. */
const allSchemasFromLevel = 14;
/** Below this level, a broker may pass {@link versionProperty} on to later versions. */
const versionPropertyFromLevel = 14;

/** Registers schemas, and finds registered ones by their content. */
class Registrations {
  readonly #services: Services;
  /** Versions of one subject are compared with each other, so they are registered one after the other. */
  readonly #queues = new KeyedQueues();

  constructor(services: Services) {
    this.#services = services;
  }

  async read(request: RouteRequest, mayBeNew: boolean): Promise<Registration> {
    const services = this.#services;
    const subject = targetSubject(services, request);
    const { body, query } = request;
    const content = readSchema(services, subject, request);
    const isNormalized = query.flag('normalize') || configInScope(services.reader.state, subject).normalize === true;
    const imported = await services.catalog.read(
      scopeOf(services, subject),
      content,
      query.flag('normalize'),
      mayBeNew,
      (referenced) => checkAccess(request.caller, 'READ', referenced),
    );
    return {
      subject,
      caller: request.caller,
      given: isNormalized ? normalize(imported) : imported,
      imported,
      isNormalized,
      id: readNumber(body, 'id'),
      version: readNumber(body, 'version'),
      guid: body.text('guid')?.toLowerCase(),
      statedVersion: readVersionProperty(body),
      mayReuseId: query.flag('reuseDeletedIds'),
    };
  }

  /**
   * The versions of the subject that have the schema, the latest first.
   *
   * @param mayBeIncomplete - whether a version without the schema's options will do if no other is found
   */
  async find({ subject, given, isNormalized }: Registration, mayBeIncomplete: boolean): Promise<readonly Version[]> {
    const { catalog } = this.#services;
    const scope = scopeOf(this.#services, subject);
    const found = await catalog.findVersions(scope, subject, given, isNormalized);
    if (!mayBeIncomplete || found.some(({ isDeleted }) => !isDeleted)) return found;
    return [...found, ...(await findIncomplete(catalog, scope, subject, given, isNormalized))];
  }

  /** Like {@link find}, but also finds a version that was registered with `normalize=true`. */
  async lookUp(registration: Registration): Promise<readonly Version[]> {
    const found = await this.find(registration, true);
    if (found.length > 0 || registration.isNormalized) return found;
    const given = normalize(registration.given);
    const similar = await this.find({ ...registration, given, isNormalized: true }, false);
    return similar.filter(({ schema }) => schema.text === given.content.text);
  }

  register(registration: Registration): Promise<Registered> {
    return this.#queues.run(registration.subject, async () => {
      for (let attempt = 0; attempt < maxAttempts; attempt++) {
        const done = await this.#tryToRegister(registration);
        if (done !== outdated) return done;
      }
      return refuse('TIMED_OUT', `subject "${registration.subject}" keeps being changed by concurrent requests`);
    });
  }

  async #tryToRegister(registration: Registration): Promise<Registered | typeof outdated> {
    const { reader } = this.#services;
    const { state } = reader;
    const { subject, given, id, version } = registration;
    const mode = modeInScope(state, subject);
    const isImport = mode === 'IMPORT';
    const isUnchanged = this.#watch(subject);
    if (isImport && id === undefined)
      refuse('NOT_PERMITTED', `subject "${subject}" is in mode IMPORT, which needs an id`);
    const isReadOnly = mode !== 'READWRITE' && !isImport;
    const isMerged = mode === 'READWRITE' && id === undefined && addsExtras(configInScope(state, subject));
    const found = isMerged ? await this.#findMerged(registration) : await this.find(registration, isReadOnly);
    const isVersionBinding = isImport || (!isReadOnly && version === this.#followingVersion(subject));
    const existing = found.find(
      (one) =>
        !one.isDeleted &&
        (id === undefined || one.schema.id === id) &&
        (!isVersionBinding || version === undefined || one.version === version),
    );
    if (existing !== undefined) {
      if (mode === 'READWRITE')
        await this.#services.catalog.checkNoNewFault(scopeOf(this.#services, subject), given, existing.schema);
      return existing;
    }
    if (isReadOnly) refuse('NOT_PERMITTED', `subject "${subject}" is in mode ${mode}, which allows no new versions`);
    if (!isImport) checkFaultless(given);
    this.#checkMetadataLevel(given);
    const plan = isImport ? await this.#planImport(registration, id as number) : await this.#planVersion(registration);
    const { content, wordSum } = isImport ? registration.imported : given;
    const escaped = await escapeInTurns(this.#services.clock, content.text);
    return reader.write((): Commit<Registered | typeof outdated> => {
      const schema =
        isUnchanged() && hasReferences(scopeOf(this.#services, subject), registration) ? plan() : undefined;
      if (schema === undefined) return { records: [], result: outdated };
      const added = { subject, schema, version: this.#nextVersion(registration, isImport), isDeleted: false };
      checkNumbers(added);
      const record = schemaRecord(added, schema.text === content.text ? escaped : undefined);
      const bytes = record.value?.length ?? 0;
      if (bytes > maxSchemaRecordBytes)
        refuse(
          'TOO_LARGE',
          `the schema takes ${bytes} bytes with its references, metadata and rules; the maximum is ${maxSchemaRecordBytes}`,
        );
      const reservation = this.#prepareReplacement(added, registration.caller);
      const context = state.context(parseSubject(subject).context);
      context.announce({ ...content, wordSum });
      const next = state.nextId(context);
      // The source of an import may continue to assign the ids that follow.
      const skip = isImport && !state.skipsOver(schema.id) ? [reader.createSkipRecord()] : [];
      return {
        records: [...(schema.id === next.id ? next.records : []), ...skip, ...reservation, record],
        growth: { bytes: state.bytesAddedBy(added), subject, caller: registration.caller },
        result: { ...added, timestampMs: 0, warnings: isImport ? [] : given.forms.warnings },
      };
    });
  }

  /** @returns a function that tells whether the subject still has the versions, mode and settings that it has now */
  #watch(subject: string): () => boolean {
    const { reader } = this.#services;
    const { state } = reader;
    const read = () => [
      state.subjects.get(subject)?.revision,
      modeInScope(state, subject),
      configInScope(state, subject),
    ];
    const before = read();
    return () => reader.state === state && isDeepStrictEqual(read(), before);
  }

  /** Finds the versions that also have the metadata and rules of the settings, which may be newer than a version. */
  async #findMerged(registration: Registration): Promise<readonly Version[]> {
    const { subject, given } = registration;
    const config = configInScope(this.#services.reader.state, subject);
    const { metadata: _metadata, ruleSet: _ruleSet, ...content } = given.content;
    const found = await this.find({ ...registration, given: { ...given, content } }, false);
    return found.filter(({ schema }) => extrasOf(addExtras(given.content, schema, config)) === extrasOf(schema));
  }

  /**
   * Checks an import that replaces the schema of a version.
   * @returns the records that keep the replaced id from getting another meaning
   */
  #prepareReplacement(
    { subject, version, schema }: Omit<Version, 'timestampMs'>,
    caller: RegistryCaller,
  ): readonly SchemaRecord[] {
    const { state } = this.#services.reader;
    const replaced = state.subjects.get(subject)?.get(version);
    if (replaced === undefined || replaced.schema.id === schema.id) return [];
    const [user] = state.usersOf(replaced);
    if (user !== undefined)
      refuse(
        'REFERENCE_EXISTS',
        `version ${version} of subject "${subject}" cannot be replaced: it is referenced by ${nameVersion(caller, user)}`,
      );
    const context = state.context(parseSubject(subject).context);
    const { name, maxId } = context;
    const reservation = replaced.schema.id === maxId && schema.id < maxId ? [reservationRecord(name, maxId)] : [];
    return [...reservation, ...deletedIdRecords(context, [replaced])];
  }

  /** Older brokers could neither validate records with the schema nor compare the next version with it. */
  #checkMetadataLevel({ forms: { level14Feature } }: GivenSchema): void {
    const level = this.#services.metadataLevel();
    if (level14Feature !== undefined && level < allSchemasFromLevel)
      refuse(
        'NOT_PERMITTED',
        `${level14Feature} needs metadata level ${allSchemasFromLevel}, and the cluster is at level ${level}: upgrade all brokers, and do not hold the level`,
      );
  }

  /**
   * Checks a new version.
   * @returns a function that returns the schema with its id, or undefined if the schema may have received another id
   * meanwhile
   */
  async #planVersion({ caller, subject, given, id }: Registration): Promise<() => StoredSchema | undefined> {
    const { catalog, reader } = this.#services;
    const { state } = reader;
    const scope = scopeOf(this.#services, subject);
    const latest = state.subjects.get(subject)?.latest?.schema;
    checkNewExtras(given.content, latest);
    const content = addExtras(given.content, latest, configInScope(state, subject));
    const seenId = state.context(scope.context).maxId;
    const known = await catalog.findSchema(scope, { ...given, content });
    if (id !== undefined && known?.id !== id)
      refuse('NOT_PERMITTED', `an id can only be given in mode IMPORT, and subject "${subject}" is not in that mode`);
    await this.#checkCompatibility(caller, subject, content);
    if (known !== undefined) return () => known;
    const guid = await catalog.guidOf(scope, content);
    return () => {
      const context = state.context(scope.context);
      // Another subject may have registered the same schema meanwhile. It has to get the same id.
      for (const { schema } of context.similar(given.wordSum)) if (schema.id > seenId) return undefined;
      return { ...content, id: state.nextId(context).id, guid };
    };
  }

  async #planImport(registration: Registration, id: number): Promise<() => StoredSchema | undefined> {
    const { subject } = registration;
    const scope = scopeOf(this.#services, subject);
    const known = scope.state.context(scope.context).get(id)?.schema;
    if (known !== undefined && !(await this.#isImportOf(scope, registration, known)))
      refuse('NOT_PERMITTED', `another schema has the id ${id}`);
    if (known === undefined)
      for (const name of extrasNames) checkExtrasSize(registration.imported.content[name], name, importedExtrasLimit);
    const ownGuid = await this.#services.catalog.guidOf(scope, registration.imported.content);
    const schema = known ?? {
      ...this.#importedContent(registration),
      id,
      guid: await this.#importGuid(scope, registration, ownGuid),
    };
    return () => {
      const context = scope.state.context(scope.context);
      if (context.get(id)?.schema !== known) return undefined;
      if (known === undefined) checkImportedId(context, id, [guidOf(schema), ownGuid], registration.mayReuseId);
      return schema;
    };
  }

  /** Earlier releases applied the setting `normalize` to imports, so both forms count. */
  async #isImportOf(scope: Scope, { imported, given }: Registration, schema: StoredSchema): Promise<boolean> {
    const { catalog } = this.#services;
    return (await catalog.isExactly(scope, imported, schema)) || catalog.isExactly(scope, given, schema);
  }

  #importedContent({ imported: { content }, statedVersion }: Registration): SchemaContent {
    if (statedVersion === undefined || this.#services.metadataLevel() < versionPropertyFromLevel) return content;
    const properties = { ...content.metadata?.properties, [versionProperty]: statedVersion };
    return { ...content, metadata: { ...content.metadata, properties } };
  }

  /** Records may name their schema by the GUID that it had in the source registry. */
  async #importGuid(scope: Scope, registration: Registration, own: string): Promise<string> {
    const { guid } = registration;
    const { clock } = this.#services;
    if (guid === undefined || guid === own) return own;
    if (!/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/.test(guid))
      refuse('BAD_REQUEST', `guid must be a UUID, not ${JSON.stringify(guid.slice(0, 60))}`);
    for (const { context, schema } of await findByGuid(scope.state, guid, clock))
      if (!(await this.#isImportOf({ ...scope, context }, registration, schema)))
        refuse('NOT_PERMITTED', `another schema has the GUID ${guid}`);
    return guid;
  }

  async #checkCompatibility(caller: RegistryCaller, subject: string, content: SchemaContent): Promise<void> {
    const versions = this.#services.reader.state.subjects.get(subject)?.versions ?? [];
    const { reasons } = await checkVersions(this.#services, caller, subject, content, versions);
    if (reasons.length > 0)
      refuse('INCOMPATIBLE', `the schema is incompatible with subject "${subject}": ${listReasons(reasons)}`);
  }

  #followingVersion(subject: string): number {
    return (this.#services.reader.state.subjects.get(subject)?.versions.at(-1)?.version ?? 0) + 1;
  }

  #nextVersion({ subject, version }: Registration, isImport: boolean): number {
    const next = this.#followingVersion(subject);
    if (version === undefined || version === next) return next;
    if (!isImport)
      refuse('INVALID_SCHEMA', `the next version of subject "${subject}" is ${next}, and the request wants ${version}`);
    return version;
  }
}

/**
 * Prefers a version with exactly the metadata and rules that were sent. Deserializers look up the schema of a record to
 * learn its version, and would skip the migration rules of a later one with the same text.
 */
function selectVersion(found: readonly Version[], { given, statedVersion }: Registration): Version | undefined {
  const extras = extrasOf(given.content);
  const exact = found.filter(({ schema }) => extrasOf(schema) === extras);
  const stated = exact.filter(({ schema }) => schema.metadata?.properties?.[versionProperty] === statedVersion);
  const best = [stated, exact].find(({ length }) => length > 0) ?? found;
  return best.find(({ isDeleted }) => !isDeleted) ?? best[0];
}

/** A client may repeat what its version would inherit anyway, whatever its size. */
function checkNewExtras({ metadata, ruleSet }: SchemaContent, latest: SchemaContent | undefined): void {
  if (metadata && metadataIdentity(metadata) !== metadataIdentity(latest?.metadata))
    checkExtrasSize(metadata, 'metadata');
  if (ruleSet && rulesIdentity(ruleSet) !== rulesIdentity(latest?.ruleSet)) checkExtrasSize(ruleSet, 'ruleSet');
}

/** Whether all references of a schema still exist. */
function hasReferences({ state, context }: Scope, { given }: Registration): boolean {
  return given.content.references.every(({ subject, version }) => {
    return state.subjects.get(subjectInContext(subject, context))?.get(version) !== undefined;
  });
}

/** Clients send 0 or -1 for an unknown value. */
function readNumber(body: Body, name: string): number | undefined {
  const value = body.integer(name);
  return value === undefined || value <= 0 ? undefined : value;
}

/** Ignoring these fields would leave data in the clear that a rule should select by its tag. */
function checkNoTagChanges(body: Body): void {
  for (const name of ['schemaTagsToAdd', 'schemaTagsToRemove'])
    if (body.list(name, (tags) => tags)?.length)
      refuse('INVALID_SCHEMA', `${name} is not supported; write the tags into the schema or into metadata.tags`);
}

/** Leaves out the sensitive properties that a version has inherited. */
function withoutSensitive(schema: SchemaContent, sent: SchemaContent): SchemaContent {
  const { metadata } = schema;
  if (metadata?.properties === undefined || !Array.isArray(metadata.sensitive)) return schema;
  const sensitive = new Set(metadata.sensitive);
  const shown = Object.entries(metadata.properties).filter(
    ([name, value]) => !sensitive.has(name) || sent.metadata?.properties?.[name] === value,
  );
  return { ...schema, metadata: { ...metadata, properties: Object.fromEntries(shown) } };
}

export function registerRoutes(services: Services): readonly Route[] {
  const registrations = new Registrations(services);
  return [
    {
      method: 'POST',
      path: '/subjects/:subject/versions',
      operation: 'WRITE',
      isWrite: true,
      async run(request) {
        checkNoTagChanges(request.body);
        const registration = await registrations.read(request, true);
        const { schema, version, warnings: unenforced } = await registrations.register(registration);
        const sent = registration.given.content;
        const warnings = [...(unenforced ?? []), ...findRequestWarnings(request.body, sent, schema)];
        if (unenforced !== undefined && version > 1 && request.body.value('propagateSchemaTags') === true)
          warnings.push('propagateSchemaTags is not supported: the tags in the previous schema were not copied');
        const { id } = schema;
        const shown = request.caller.allows('READ', registration.subject) ? schema : withoutSensitive(schema, sent);
        // Clients cache the schema in the response, so it is complete, and in the form in which it was sent.
        const details =
          extrasOf(schema) === extrasOf(sent)
            ? {}
            : { ...describeContent({ ...shown, references: sent.references }), schema: request.body.text('schema') };
        return json({ id, version, guid: guidOf(schema), ...details, ...(warnings.length > 0 && { warnings }) });
      },
    },
    {
      method: 'POST',
      path: '/subjects/:subject',
      operation: 'READ',
      async run(request) {
        const { query } = request;
        const subject = targetSubject(services, request);
        findSubject(services, subject, query.flag('deleted'));
        const registration = await registrations.read(request, false);
        const found = await registrations.lookUp(registration);
        const visible = query.flag('deleted') ? found : found.filter(({ isDeleted }) => !isDeleted);
        const version = selectVersion(visible, registration);
        if (version === undefined) refuse('SCHEMA_NOT_FOUND', `subject "${subject}" does not have this schema`);
        return json(await describeVersion(services.catalog, scopeOf(services, subject), version, request));
      },
    },
  ];
}
