import { type CompatibilityLevel, compatibilityLevels } from '@streambus/schemas';
import { refuse } from '../base/registry-error.ts';
import type { Body } from '../http/body.ts';
import { checkExtrasSize } from '../http/body-limits.ts';
import { readMetadata, readRuleSet } from '../http/content.ts';
import type { Route, RouteRequest } from '../http/router.ts';
import { type Config, type Mode, modes } from '../state/model.ts';
import { configRecord, modeRecord } from '../state/records.ts';
import { configInScope, modeInScope } from '../state/settings.ts';
import { settingBytes } from '../state/sizes.ts';
import { contextOf, parseSubject, settingsOfContext, subjectInContext } from '../state/subject-name.ts';
import { findIdleRules, findUnknownFields } from './registration-warnings.ts';
import { json } from './responses.ts';
import { checkSubjectName, type Services } from './services.ts';

/** The subject or context whose settings a path addresses. */
function placeOf({ parameters, context }: RouteRequest): string {
  const { subject } = parameters;
  return subject === undefined ? settingsOfContext(context) : subjectInContext(subject, context);
}

const isSubject = (place: string): boolean => parseSubject(place).name !== '';

/** Parses settings from a request. The compatibility level has a different name in responses to PUT. */
function readConfig(body: Body): {
  readonly config: Config;
  readonly removed: readonly string[];
  readonly warnings: readonly string[];
} {
  for (const name of ['defaultMetadata', 'overrideMetadata', 'defaultRuleSet', 'overrideRuleSet'])
    checkExtrasSize(body.value(name), name);
  const level = body.text('compatibility') ?? body.text('compatibilityLevel');
  const compatibilityLevel = level?.toUpperCase() as CompatibilityLevel | undefined;
  if (compatibilityLevel !== undefined && !compatibilityLevels.includes(compatibilityLevel))
    refuse(
      'INVALID_LEVEL',
      `"${level}" is not a compatibility level; it must be one of ${compatibilityLevels.join(', ')}`,
    );
  const fields = {
    alias: body.text('alias'),
    normalize: body.boolean('normalize'),
    validateFields: body.boolean('validateFields'),
    validateRules: body.boolean('validateRules'),
    compatibilityLevel,
    compatibilityGroup: body.text('compatibilityGroup'),
    defaultMetadata: readMetadata(body.object('defaultMetadata')),
    overrideMetadata: readMetadata(body.object('overrideMetadata')),
    defaultRuleSet: readRuleSet(body.object('defaultRuleSet')),
    overrideRuleSet: readRuleSet(body.object('overrideRuleSet')),
  };
  const config = Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
  // null and {} remove a setting; omitted settings stay unchanged.
  const isSent = (name: string): boolean =>
    body.has(name) || (name === 'compatibilityLevel' && body.has('compatibility'));
  const removed = Object.keys(fields).filter((name) => isSent(name) && !Object.hasOwn(config, name));
  const warnings = [
    ...findUnknownFields(body, ['compatibility', ...Object.keys(fields)]),
    ...[fields.defaultRuleSet, fields.overrideRuleSet].flatMap(findIdleRules),
  ];
  return { config, removed, warnings };
}

function checkWritable({ reader }: Services, place: string): void {
  const mode = modeInScope(reader.state, place);
  if (isSubject(place) && mode.startsWith('READONLY'))
    refuse('NOT_PERMITTED', `subject "${place}" is in mode ${mode}, which allows no change of its settings`);
}

async function putConfig(services: Services, request: RouteRequest): Promise<object> {
  const { reader } = services;
  const place = placeOf(request);
  if (isSubject(place)) checkSubjectName(services, place);
  const { config, removed, warnings } = readConfig(request.body);
  await reader.write(() => {
    checkWritable(services, place);
    const merged = { ...reader.state.configs.get(place), ...config };
    const kept = Object.fromEntries(Object.entries(merged).filter(([name]) => !removed.includes(name)));
    const bytes = settingBytes(place, kept) - settingBytes(place, reader.state.configs.get(place));
    return {
      records: [configRecord(place, kept)],
      result: undefined,
      growth: { bytes, subject: place, caller: request.caller },
    };
  });
  const { compatibilityLevel, ...others } = config;
  const sent = request.body.text('compatibility') ?? compatibilityLevel;
  return {
    ...(sent === undefined ? {} : { compatibility: sent }),
    ...others,
    ...(warnings.length > 0 && { warnings }),
  };
}

function configRoutes(services: Services): readonly Route[] {
  const { reader } = services;
  const get: Route['run'] = (request) => {
    const place = placeOf(request);
    const own = reader.state.configs.get(place);
    const effective = configInScope(reader.state, place);
    if (request.query.flag('defaultToGlobal')) return json({ ...own, ...effective });
    if (own === undefined && isSubject(place))
      refuse('LEVEL_NOT_FOUND', `subject "${place}" has no compatibility level of its own`);
    return json({ ...(own ?? effective), compatibilityLevel: effective.compatibilityLevel });
  };
  const put: Route['run'] = async (request) => json(await putConfig(services, request));
  const remove: Route['run'] = async (request) => {
    const place = placeOf(request);
    return json(
      await reader.write(() => {
        const config = reader.state.configs.get(place);
        if (config === undefined && isSubject(place))
          refuse('SUBJECT_NOT_FOUND', `subject "${place}" has no settings of its own`);
        checkWritable(services, place);
        const result = { ...config, compatibilityLevel: configInScope(reader.state, place).compatibilityLevel };
        return { records: config === undefined ? [] : [configRecord(place, undefined)], result };
      }),
    );
  };
  return withAndWithoutSubject('/config', get, put, remove);
}

async function putMode(services: Services, request: RouteRequest): Promise<object> {
  const { reader } = services;
  const place = placeOf(request);
  if (isSubject(place)) checkSubjectName(services, place);
  const given = request.body.text('mode') ?? '';
  const mode = modes.find((one) => one === given.toUpperCase());
  if (mode === undefined) refuse('INVALID_MODE', `"${given}" is not a mode; it must be one of ${modes.join(', ')}`);
  if (mode === 'IMPORT' && !request.caller.allows('ALTER_CONFIGS', undefined))
    refuse(
      'FORBIDDEN',
      'mode IMPORT needs ALTER_CONFIGS permission on the registry, because all subjects share the ids',
    );
  return reader.write(() => {
    const beginsImport = mode === 'IMPORT' && modeInScope(reader.state, place) !== 'IMPORT';
    if (beginsImport && !request.query.flag('force') && hasVersions(reader.state.subjects.values(), place))
      refuse('NOT_PERMITTED', 'there are schemas already, so mode IMPORT needs force=true');
    const bytes = reader.state.modes.has(place) ? 0 : settingBytes(place, mode);
    return {
      records: [modeRecord(place, mode)],
      result: { mode },
      growth: { bytes, subject: place, caller: request.caller },
    };
  });
}

function hasVersions(
  subjects: Iterable<{ readonly name: string; readonly isDeleted: boolean }>,
  place: string,
): boolean {
  const { context, name } = parseSubject(place);
  for (const subject of subjects) {
    const own = parseSubject(subject.name);
    if (own.context === context && (name === '' || own.name === name) && !subject.isDeleted) return true;
  }
  return false;
}

/** @throws RegistryError FORBIDDEN unless the client may change all of them. It names none, as they may be hidden. */
function subjectsWithMode({ reader }: Services, { caller }: RouteRequest, context: string): readonly string[] {
  const subjects = [...reader.state.modes.keys()].filter((place) => isSubject(place) && contextOf(place) === context);
  if (!subjects.every((subject) => caller.allows('ALTER_CONFIGS', subject)))
    refuse('FORBIDDEN', 'recursive=true needs ALTER_CONFIGS permission on each subject that has a mode of its own');
  return subjects;
}

function modeRoutes(services: Services): readonly Route[] {
  const { reader } = services;
  const get: Route['run'] = (request) => {
    const place = placeOf(request);
    if (request.query.flag('defaultToGlobal')) return json({ mode: modeInScope(reader.state, place) });
    const own: Mode | undefined = reader.state.modes.get(place);
    if (own === undefined && isSubject(place)) refuse('MODE_NOT_FOUND', `subject "${place}" has no mode of its own`);
    return json({ mode: own ?? modeInScope(reader.state, place) });
  };
  const put: Route['run'] = async (request) => json(await putMode(services, request));
  const remove: Route['run'] = async (request) => {
    const place = placeOf(request);
    return json(
      await reader.write(() => {
        const mode = reader.state.modes.get(place);
        if (mode === undefined && isSubject(place))
          refuse('SUBJECT_NOT_FOUND', `subject "${place}" has no mode of its own`);
        const places = mode === undefined ? [] : [place];
        const isRecursive = !isSubject(place) && request.query.flag('recursive');
        const subjects = isRecursive ? subjectsWithMode(services, request, contextOf(place)) : [];
        return {
          records: [...places, ...subjects].map((one) => modeRecord(one, undefined)),
          result: { mode: mode ?? 'READWRITE' },
        };
      }),
    );
  };
  return withAndWithoutSubject('/mode', get, put, remove);
}

function withAndWithoutSubject(
  path: string,
  get: Route['run'],
  put: Route['run'],
  remove: Route['run'],
): readonly Route[] {
  return [path, `${path}/:subject`].flatMap((place): Route[] => [
    { method: 'GET', path: place, operation: 'DESCRIBE_CONFIGS', acceptsContext: true, run: get },
    { method: 'PUT', path: place, operation: 'ALTER_CONFIGS', isWrite: true, acceptsContext: true, run: put },
    { method: 'DELETE', path: place, operation: 'ALTER_CONFIGS', isWrite: true, acceptsContext: true, run: remove },
  ]);
}

export function settingRoutes(services: Services): readonly Route[] {
  return [...configRoutes(services), ...modeRoutes(services)];
}
