import { toError } from '@streambus/runtime';
import { type CompatibilityLevel, checkCompatibility, type Schema, type VersionProblem } from '@streambus/schemas';
import { type AskRegistry, readRegistered } from '@streambus/schemas/registry';
import { Option } from 'commander';
import { CliError } from '../../base/errors.ts';
import { resolveAlias, subjectPath } from '../../client/schemas/registered-versions.ts';
import type { RegistryClient } from '../../client/schemas/registry-client.ts';

export type Level = 'backward' | 'forward' | 'full' | 'none';

/** What a new version is compared with. */
export interface Baseline {
  readonly level: Level;
  readonly versions: readonly { readonly name: string; readonly schema: Schema }[];
}

type Problem = Omit<VersionProblem, 'version'> & { readonly file: string };

export interface Verdict {
  /** Why a registry rejects the version. */
  readonly problems: readonly Problem[];
  /** What may go wrong although a registry accepts it. */
  readonly doubts: readonly Problem[];
}

export function levelOption(): Option {
  return new Option(
    '--level <LEVEL>',
    'backward (the default): new consumers read old records; forward: old ones read new records; full: both',
  ).choices(['backward', 'forward', 'full']);
}

/** @throws CliError CLI_USAGE if the schemas are too complex */
export function compare(next: Schema, { level, versions }: Baseline): Verdict {
  if (level === 'none') return { problems: [], doubts: [] };
  const schemas = versions.map(({ schema }) => schema);
  const find = (strict: boolean): readonly Problem[] =>
    checkCompatibility(`${level.toUpperCase()}_TRANSITIVE` as CompatibilityLevel, next, schemas, {
      strict,
      misreads: strict,
    }).map(({ version, ...problem }) => ({ file: versions[version]?.name ?? '', ...problem }));
  try {
    const problems = find(false);
    return { problems, doubts: problems.length === 0 ? find(true) : [] };
  } catch (thrown) {
    throw new CliError('CLI_USAGE', `the schemas cannot be compared: ${toError(thrown).message}`, { cause: thrown });
  }
}

/** One line for each problem or doubt, without a line end. */
export function describeVerdict({ problems, doubts }: Verdict): readonly string[] {
  return [
    ...problems.map((each) => describeProblem(each, 'cannot read')),
    ...doubts.map((each) => describeProblem(each, each.code.endsWith('_CHANGED') ? 'may misread' : 'may fail to read')),
  ];
}

function describeProblem({ file, direction, path, message }: Problem, verb: string): string {
  const readers =
    direction === 'BACKWARD'
      ? `new consumers ${verb} records of ${file}`
      : `consumers with ${file} ${verb} new records`;
  return `${readers}: ${path === '' ? '' : `${path}: `}${message}`;
}

/**
 * Reads the versions that the registry would compare with: the latest one, or all at a transitive level.
 *
 * @param ask - reads schemas, possibly from a cache
 */
export async function readSubject(
  registry: RegistryClient,
  subject: string,
  given: Level | undefined,
  ask: AskRegistry = (place) => registry.ask('GET', place),
): Promise<Baseline> {
  const path = `${subjectPath(subject)}/versions`;
  const numbers = (await ask(path)) as readonly number[];
  const [level, transitive] = (given ?? (await readLevel(registry, subject))).split('_');
  const versions: Baseline['versions'][number][] = [];
  for (const number of transitive === undefined ? numbers.slice(-1) : numbers) {
    const { schema } = await readRegistered(ask, `${path}/${number}`);
    versions.push({ name: `version ${number} of ${subject}`, schema });
  }
  return { level: level as Level, versions };
}

async function readLevel(registry: RegistryClient, subject: string): Promise<string> {
  const path = `/config/${encodeURIComponent(await resolveAlias(registry, subject))}?defaultToGlobal=true`;
  return (await registry.ask<{ readonly compatibilityLevel: string }>('GET', path)).compatibilityLevel.toLowerCase();
}
