import { refuse } from '../base/registry-error.ts';
import type { Route, RouteRequest } from '../http/router.ts';
import type { Scope } from '../schemas/catalog.ts';
import type { Registered } from '../state/context.ts';
import { type Found, findByGuid } from '../state/guid.ts';
import { resolveSubjectOrContext } from '../state/legacy-contexts.ts';
import type { Version } from '../state/model.ts';
import { resolveAlias } from '../state/settings.ts';
import type { RegistryState } from '../state/state.ts';
import {
  contextOf,
  defaultContext,
  formatSubject,
  parseSubject,
  type SubjectName,
  subjectInContext,
} from '../state/subject-name.ts';
import { describeSchema, formatSchema, json } from './responses.ts';
import type { Services } from './services.ts';

/**
 * Finds a schema by its id. Each context has its own ids, so the context in which the request's subject has the id is
 * preferred, as in Confluent's registry. For a subject in the default context, that may be any other.
 *
 * @throws RegistryError SCHEMA_NOT_FOUND
 */
function findById({ reader: { state } }: Services, request: RouteRequest): Found {
  const id = Number(request.parameters['id']);
  const given = subjectOf(state, request);
  const target = parseSubject(resolveAlias(state, given));
  const isSearched = target.context === defaultContext && target.name !== '';
  const contexts = isSearched ? state.contextNames() : [target.context];
  const context = contexts.find((one) => hasId(state, { ...target, context: one }, id)) ?? contextOf(given);
  const found = state.findContext(context)?.get(id);
  return found === undefined ? refuse('SCHEMA_NOT_FOUND', `no schema has the id ${id}`) : { ...found, context };
}

function subjectOf(state: RegistryState, { query, context }: RouteRequest): string {
  return subjectInContext(resolveSubjectOrContext(state, query.text('subject') ?? ''), context);
}

function hasId(state: RegistryState, name: SubjectName, id: number): boolean {
  const wanted = formatSubject(name);
  return [...(state.findContext(name.context)?.get(id)?.versions ?? [])].some(({ subject }) => subject === wanted);
}

/** False if a version that this broker has yet to read could select another context. */
function isContextCertain({ reader: { state } }: Services, request: RouteRequest): boolean {
  const target = parseSubject(resolveAlias(state, subjectOf(state, request)));
  return (
    target.name === '' || hasId(state, target, Number(request.parameters['id'])) || state.contextNames().length === 1
  );
}

/** @throws RegistryError SCHEMA_NOT_FOUND */
async function findGuid({ reader, clock }: Services, guid: string): Promise<readonly [Found, ...Found[]]> {
  const [first, ...others] = await findByGuid(reader.state, guid, clock);
  return first === undefined ? refuse('SCHEMA_NOT_FOUND', `no schema has the GUID ${guid}`) : [first, ...others];
}

/** A client may read a schema if it may read any of its subjects. @throws RegistryError FORBIDDEN */
function firstReadable(all: readonly Found[], { caller }: RouteRequest): Found {
  const found = all.find(({ versions }) => [...versions].some(({ subject }) => caller.allows('READ', subject)));
  return found ?? refuse('FORBIDDEN', 'the client has no READ permission on any subject with this schema');
}

function versionsOf({ versions }: Registered, { query, caller }: RouteRequest): readonly Version[] {
  return [...versions]
    .filter(({ subject, isDeleted }) => (!isDeleted || query.flag('deleted')) && caller.allows('DESCRIBE', subject))
    .sort((one, other) =>
      one.subject === other.subject ? one.version - other.version : one.subject < other.subject ? -1 : 1,
    );
}

export function schemaRoutes(services: Services): readonly Route[] {
  const { catalog, reader } = services;
  const readable = (request: RouteRequest): Found => firstReadable([findById(services, request)], request);
  const scopeOf = ({ context, versions: [first] }: Found): Scope => ({
    state: reader.state,
    context,
    subject: first?.subject ?? '',
  });
  const describe = (found: Found, request: RouteRequest): Promise<object> =>
    describeSchema(catalog, scopeOf(found), found.schema, request);
  const needsLatest = (request: RouteRequest): boolean => !isContextCertain(services, request);
  return [
    { method: 'GET', path: '/schemas/types', run: () => json(['JSON', 'PROTOBUF', 'AVRO']) },
    {
      method: 'GET',
      path: '/schemas/ids/:id',
      needsLatest,
      isLasting: (request) => !request.query.flag('fetchMaxId') && isContextCertain(services, request),
      async run(request) {
        const found = readable(request);
        const response = await describe(found, request);
        const { maxId } = reader.state.context(found.context);
        return json(request.query.flag('fetchMaxId') ? { ...response, maxId } : response);
      },
    },
    {
      method: 'GET',
      path: '/schemas/ids/:id/schema',
      needsLatest,
      isLasting: (request) => isContextCertain(services, request),
      async run(request) {
        const found = readable(request);
        return { text: await formatSchema(catalog, scopeOf(found), found.schema, request) };
      },
    },
    {
      method: 'GET',
      path: '/schemas/ids/:id/subjects',
      needsLatest,
      run(request) {
        const versions = versionsOf(findById(services, request), request);
        return json(request.query.page([...new Set(versions.map(({ subject }) => subject))]));
      },
    },
    {
      method: 'GET',
      path: '/schemas/ids/:id/versions',
      needsLatest,
      run(request) {
        const versions = versionsOf(findById(services, request), request);
        return json(request.query.page(versions.map(({ subject, version }) => ({ subject, version }))));
      },
    },
    {
      method: 'GET',
      path: '/schemas/guids/:guid',
      async run(request) {
        const found = firstReadable(await findGuid(services, request.parameters['guid'] ?? ''), request);
        return json(await describe(found, request));
      },
    },
    {
      method: 'GET',
      path: '/schemas/guids/:guid/ids',
      async run({ parameters, caller }) {
        const found = (await findGuid(services, parameters['guid'] ?? '')).filter(({ versions }) =>
          [...versions].some(({ subject }) => caller.allows('DESCRIBE', subject)),
        );
        return json(found.map(({ context, schema }) => ({ context, id: schema.id })));
      },
    },
  ];
}
