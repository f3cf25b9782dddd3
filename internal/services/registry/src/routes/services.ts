import type { Clock } from '@streambus/runtime';
import { refuse } from '../base/registry-error.ts';
import type { TextBudget } from '../base/text-budget.ts';
import type { RouteRequest } from '../http/router.ts';
import type { LogReader } from '../log/log-reader.ts';
import type { RegistryCaller, RegistryOperation } from '../ports/request.ts';
import type { Catalog, Scope } from '../schemas/catalog.ts';
import { hidesContext } from '../state/legacy-contexts.ts';
import type { Version } from '../state/model.ts';
import { isReservation } from '../state/records.ts';
import { resolveAlias } from '../state/settings.ts';
import type { Subject } from '../state/subject.ts';
import { normalizeSubject, parseSubject, subjectInContext } from '../state/subject-name.ts';

export interface Services {
  readonly clock: Clock;
  readonly reader: LogReader;
  readonly catalog: Catalog;
  readonly budget: TextBudget;
  metadataLevel(): number;
}

/**
 * Authorizes an operation on a name as it is stored. The name of a context, such as `:.:`, stands for the settings of
 * all its subjects, so it needs the permission on the registry.
 *
 * @throws RegistryError FORBIDDEN; INVALID_SUBJECT if the name would be stored as another one
 */
export function checkAccess(caller: RegistryCaller, operation: RegistryOperation, name: string): void {
  // Names are normalized again when they are read from the log (CWE-180).
  if (normalizeSubject(name) !== name)
    refuse('INVALID_SUBJECT', `"${name}" is not a valid subject name: the default context ":.:" is given twice`);
  const subject = parseSubject(name).name === '' ? undefined : name;
  if (caller.allows(operation, subject)) return;
  const resource = subject === undefined ? 'the registry' : `subject "${subject}"`;
  refuse('FORBIDDEN', `the client has no ${operation} permission on ${resource}`);
}

/** Names a version in an error, unless the client may not see its subject. */
export function nameVersion(caller: RegistryCaller, { subject, version }: Version): string {
  return caller.allows('DESCRIBE', subject)
    ? `version ${version} of subject "${subject}"`
    : 'a version of another subject';
}

/** Confluent's registry uses these names for itself. */
const reservedNames = new Set(['__GLOBAL', '__EMPTY']);

/** A subject that already exists stays usable. @throws RegistryError INVALID_SUBJECT */
export function checkSubjectName({ reader }: Services, subject: string): string {
  const { name } = parseSubject(subject);
  const isReserved = reservedNames.has(name) || hidesContext(reader.state, subject);
  const isNotAllowed = (isReserved || /\p{Cc}/u.test(subject)) && !reader.state.subjects.has(subject);
  if (name === '' || isReservation(subject) || isNotAllowed)
    refuse('INVALID_SUBJECT', `"${subject}" is not a valid subject name`);
  return subject;
}

/**
 * Resolves the subject in the path, which may be an alias.
 * @throws RegistryError FORBIDDEN if the client may not use the target
 */
export function targetSubject(services: Services, request: RouteRequest): string {
  const given = checkSubjectName(services, subjectInContext(request.parameters['subject'] ?? '', request.context));
  const target = checkSubjectName(services, resolveAlias(services.reader.state, given));
  if (target !== given && request.operation !== undefined) checkAccess(request.caller, request.operation, target);
  return target;
}

export function scopeOf({ reader }: Services, subject: string): Scope {
  return { state: reader.state, context: parseSubject(subject).context, subject };
}

/** @param withDeleted - whether soft-deleted versions count @throws RegistryError SUBJECT_NOT_FOUND */
export function findSubject({ reader }: Services, name: string, withDeleted: boolean): Subject {
  const subject = reader.state.subjects.get(name);
  if (subject !== undefined && (withDeleted || !subject.isDeleted)) return subject;
  return refuse('SUBJECT_NOT_FOUND', `subject "${name}" does not exist`);
}

/** A version as a path names it; -1 is `latest`. @throws RegistryError INVALID_VERSION */
export function readVersion(text: string): number {
  if (text === 'latest' || text === '-1') return -1;
  const number = Number(text);
  if (/^\d+$/.test(text) && number >= 1 && number <= 0x7fffffff) return number;
  return refuse('INVALID_VERSION', `"${text}" is not a valid version; it must be 1 to 2147483647 or "latest"`);
}

/** @throws RegistryError SUBJECT_NOT_FOUND, VERSION_NOT_FOUND, INVALID_VERSION */
export function findVersion(services: Services, name: string, text: string, withDeleted: boolean): Version {
  const number = readVersion(text);
  const subject = findSubject(services, name, withDeleted);
  const version = number === -1 ? (subject.latest ?? subject.versions.at(-1)) : subject.get(number);
  if (version !== undefined && (withDeleted || !version.isDeleted)) return version;
  return refuse('VERSION_NOT_FOUND', `subject "${name}" has no version ${text}`);
}
