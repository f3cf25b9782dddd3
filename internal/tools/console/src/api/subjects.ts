import type { ConsoleApp } from '../http/environment.ts';
import { defineRoute, serve } from '../http/route.ts';
import { hasClusterPermission } from '../operations/cluster-permissions.ts';
import { registryOf } from '../registry/request-registry.ts';
import { compareVersions, describeSubject, describeVersion, listSubjects } from '../registry/subjects.ts';
import {
  changesQuery,
  subjectDescription,
  subjectPage,
  versionChanges,
  versionDescription,
} from '../schemas/subjects.ts';
import { pageQuery } from '../schemas/topics.ts';

export const subjectRoutes = {
  list: defineRoute({
    method: 'GET',
    path: '/subjects',
    query: pageQuery,
    result: subjectPage,
    summary: 'Lists the subjects of the schema registry, sorted by name.',
  }),
  describe: defineRoute({
    method: 'GET',
    path: '/subjects/:subject',
    result: subjectDescription,
    summary: 'Describes a subject.',
  }),
  version: defineRoute({
    method: 'GET',
    path: '/subjects/:subject/versions/:version',
    result: versionDescription,
    summary: 'Returns a version of a schema; `latest` is the last one.',
  }),
  changes: defineRoute({
    method: 'GET',
    path: '/subjects/:subject/changes',
    query: changesQuery,
    result: versionChanges,
    summary: 'Compares two versions: their lines, and which records cannot be read any more.',
  }),
} as const;

export function addSubjectRoutes(app: ConsoleApp): void {
  serve(app, subjectRoutes.list, ({ context, query }) =>
    listSubjects(registryOf(context), query, () => hasClusterPermission(context.var.cluster, 'describe')),
  );
  serve(app, subjectRoutes.describe, ({ context, name }) => describeSubject(registryOf(context), name('subject')));
  serve(app, subjectRoutes.version, ({ context, name }) =>
    describeVersion(registryOf(context), name('subject'), name('version')),
  );
  serve(app, subjectRoutes.changes, ({ context, name, query: { from, to } }) =>
    compareVersions(registryOf(context), name('subject'), from, to),
  );
}
