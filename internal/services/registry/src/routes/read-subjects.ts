import { createTurns, SerialQueue } from '@streambus/runtime';
import { refuse } from '../base/registry-error.ts';
import type { Query } from '../http/query.ts';
import type { Route, RouteRequest } from '../http/router.ts';
import type { RegistryOperation } from '../ports/request.ts';
import { resolveSubjectOrContext } from '../state/legacy-contexts.ts';
import type { Version } from '../state/model.ts';
import type { Subject } from '../state/subject.ts';
import { contextOf, defaultContext, parseSubject, subjectInContext } from '../state/subject-name.ts';
import { describeVersion, formatSchema, json } from './responses.ts';
import { findSubject, findVersion, type Services, scopeOf, targetSubject } from './services.ts';

/** The maximum number of versions per response. Each may be 1 MiB in size. */
const maxVersions = 1000;
/** This many names are sorted in a millisecond. Sorting more gets its own event-loop turn. */
const sortedAtOnce = 1000;
const anyContext = ':*:';

/** The subjects that a list request selects, in order. */
async function listSubjects(
  { reader, clock }: Services,
  { query, caller, context }: RouteRequest,
  operation: RegistryOperation = 'DESCRIBE',
): Promise<readonly Subject[]> {
  const prefix = query.text('subjectPrefix') ?? (context === defaultContext ? anyContext : '');
  const isEverywhere = prefix.startsWith(anyContext);
  const wanted = isEverywhere
    ? { context, name: prefix.slice(anyContext.length) }
    : parseSubject(subjectInContext(resolveSubjectOrContext(reader.state, prefix), context));
  const { subjects } = reader.state;
  const names: string[] = [];
  const turns = createTurns(clock);
  for (const subject of subjects.keys()) {
    if (turns.isOver()) await turns.next();
    const { context: own, name } = parseSubject(subject);
    const isMeant = (isEverywhere || own === wanted.context) && name.startsWith(wanted.name);
    if (isMeant && caller.allows(operation, subject)) names.push(subject);
  }
  if (names.length > sortedAtOnce) await turns.next();
  // Some subjects may have been deleted meanwhile.
  return names.sort().flatMap((name) => subjects.get(name) ?? []);
}

/** The default context, and those with a subject that the client may see. */
async function listContexts({ reader: { state }, clock }: Services, { caller }: RouteRequest): Promise<string[]> {
  if (caller.allows('DESCRIBE', undefined)) return state.contextNames();
  const names = new Set([defaultContext]);
  const turns = createTurns(clock);
  for (const subject of state.subjects.keys()) {
    if (turns.isOver()) await turns.next();
    if (!names.has(contextOf(subject)) && caller.allows('DESCRIBE', subject)) names.add(contextOf(subject));
  }
  return [...names].sort();
}

/** Whether a list includes what is or is not soft-deleted. */
function isWanted(query: Query, isDeleted: boolean): boolean {
  if (query.flag('deletedOnly')) return isDeleted;
  return !isDeleted || query.flag('deleted');
}

async function listVersions(services: Services, request: RouteRequest): Promise<readonly Version[]> {
  const { query } = request;
  const isLatestOnly = query.flag('latestOnly');
  const listed: Version[] = [];
  const subjects = await listSubjects(services, request, 'READ');
  const turns = createTurns(services.clock);
  for (const { versions } of subjects) {
    if (turns.isOver()) await turns.next();
    const wanted = versions.filter(({ isDeleted }) => isWanted(query, isDeleted));
    for (const version of isLatestOnly ? wanted.slice(-1) : wanted) listed.push(version);
  }
  return listed;
}

/** The latest version whose metadata has all of the given properties. */
function findByMetadata(services: Services, request: RouteRequest): Version {
  const { query } = request;
  const subject = targetSubject(services, request);
  const [keys, values] = [query.all('key'), query.all('value')];
  const isDeleted = query.flag('deleted');
  const found = findSubject(services, subject, isDeleted).versions.findLast((version) => {
    const properties = version.schema.metadata?.properties ?? {};
    return (isDeleted || !version.isDeleted) && keys.every((key, index) => properties[key] === values[index]);
  });
  return found ?? refuse('SCHEMA_NOT_FOUND', `no version of subject "${subject}" has this metadata`);
}

export function subjectRoutes(services: Services): readonly Route[] {
  return [...listRoutes(services), ...versionRoutes(services)];
}

function describe(services: Services, version: Version, request: RouteRequest): Promise<object> {
  return describeVersion(services.catalog, scopeOf(services, version.subject), version, request);
}

function listRoutes(services: Services): readonly Route[] {
  // Lists are built one at a time, because each is as long as the registry until it is cut to a page.
  const lists = new SerialQueue();
  return [
    { method: 'GET', path: '/contexts', run: async (request) => json(await listContexts(services, request)) },
    {
      method: 'GET',
      path: '/subjects',
      async run(request) {
        const all = await lists.run(() => listSubjects(services, request));
        const subjects = all.filter(({ isDeleted }) => isWanted(request.query, isDeleted));
        return json(request.query.page(subjects.map(({ name }) => name)));
      },
    },
    {
      method: 'GET',
      path: '/schemas',
      async run(request) {
        const versions = request.query.page(await lists.run(() => listVersions(services, request)), maxVersions);
        const parts: string[] = [];
        using held = services.budget.open();
        const turns = createTurns(services.clock, undefined, 1);
        for (const version of versions) {
          if (turns.isOver()) await turns.next();
          const part = JSON.stringify(await describe(services, version, request));
          held.add(part);
          parts.push(part);
        }
        return { text: `[${parts.join()}]` };
      },
    },
    {
      method: 'GET',
      path: '/subjects/:subject/versions',
      operation: 'DESCRIBE',
      run(request) {
        const { query } = request;
        const withDeleted = query.flag('deleted') || query.flag('deletedOnly');
        const { versions } = findSubject(services, targetSubject(services, request), withDeleted);
        const listed = versions.filter(({ isDeleted }) => isWanted(query, isDeleted));
        return json(query.page(listed.map(({ version }) => version)));
      },
    },
  ];
}

function versionRoutes(services: Services): readonly Route[] {
  const versionIn = (request: RouteRequest): Version => {
    const { parameters, query } = request;
    return findVersion(services, targetSubject(services, request), parameters['version'] ?? '', query.flag('deleted'));
  };
  return [
    {
      method: 'GET',
      path: '/subjects/:subject/versions/:version',
      operation: 'READ',
      run: async (request) => json(await describe(services, versionIn(request), request)),
    },
    {
      method: 'GET',
      path: '/subjects/:subject/versions/:version/schema',
      operation: 'READ',
      async run(request) {
        const { schema, subject } = versionIn(request);
        const scope = scopeOf(services, subject);
        return { text: await formatSchema(services.catalog, scope, schema, request) };
      },
    },
    {
      method: 'GET',
      path: '/subjects/:subject/versions/:version/referencedby',
      operation: 'DESCRIBE',
      run(request) {
        const users = services.reader.state.usersOf(versionIn(request)).filter(({ isDeleted }) => !isDeleted);
        return json(request.query.page([...new Set(users.map(({ schema }) => schema.id))].sort((a, b) => a - b)));
      },
    },
    {
      method: 'GET',
      path: '/subjects/:subject/metadata',
      operation: 'READ',
      run: async (request) => json(await describe(services, findByMetadata(services, request), request)),
    },
  ];
}
