import { toError } from '@streambus/runtime';
import type { Schema, SchemaType } from '@streambus/schemas';
import type { CliContext } from '../../../base/context.ts';
import { CliError } from '../../../base/errors.ts';
import type { StrictOption } from '../../../options/strict.ts';
import { printResult, type ResultOptions } from '../../../output/result.ts';
import { describeVerdict, type Verdict } from '../compare.ts';
import { describeExcess } from '../schema-file.ts';
import { type LinkedFile, parseLinked } from './schema-directory.ts';

/** `changed` is compatible. `unproved` is accepted by a registry, but fails with `--strict`. */
export type Status = 'valid' | 'new' | 'unchanged' | 'changed' | 'removed' | 'unproved' | 'incompatible' | 'invalid';

export interface Finding {
  readonly status: Status;
  readonly messages: readonly string[];
}

/** The result for one file, as `--json` prints it. */
export interface FileReport extends Finding {
  readonly file: string;
  readonly type: SchemaType;
  readonly subject?: string;
  readonly version?: number;
  readonly id?: number;
}

export function findingOf(verdict: Verdict): Finding {
  const status = verdict.problems.length > 0 ? 'incompatible' : verdict.doubts.length > 0 ? 'unproved' : 'changed';
  return { status, messages: describeVerdict(verdict) };
}

/** Parses the files of a directory, which must come after their imports, and remembers the invalid ones. */
export class Validator {
  readonly #invalid = new Set<LinkedFile>();

  /** @returns the schema, or why the file is invalid */
  parse(file: LinkedFile): Schema | Finding {
    const broken = file.imports.find((each) => this.#invalid.has(each.file))?.file;
    let problem = broken === undefined ? describeExcess(file) : `imports ${broken.name}, which is invalid`;
    try {
      if (problem === undefined || file.problems.length > 0) return parseLinked(file);
    } catch (thrown) {
      problem = toError(thrown).message;
    }
    this.#invalid.add(file);
    return { status: 'invalid', messages: [problem] };
  }
}

/** @throws CliError CLI_USAGE if there are no files, as after a mistake in the path */
export function requireSchemas(directory: string, files: readonly LinkedFile[]): void {
  if (files.length === 0) throw new CliError('CLI_USAGE', `${directory} has no .avsc, .proto or .json schemas`);
}

/** The error with which a command ends after these results, if any. */
export function findFailure(
  reports: readonly FileReport[],
  { strict }: StrictOption,
  consequence = '',
): CliError | undefined {
  const failing: readonly Status[] = ['invalid', 'incompatible', ...(strict ? (['unproved'] as const) : [])];
  const failed = reports.filter(({ status }) => failing.includes(status));
  if (failed.length === 0) return undefined;
  const code = failed.some(({ status }) => status === 'invalid') ? 'CLI_USAGE' : 'CLI_FAILED';
  const { file, messages } = failed[0] as FileReport;
  return new CliError(code, `${countStatuses(failed)}${consequence}; the first is ${file}: ${messages[0]}`);
}

/** Prints the files that have changed or have messages, and a summary. @param summary - follows the counts */
export function printReports(
  context: CliContext,
  options: ResultOptions,
  result: { readonly passed: boolean; readonly registered?: number; readonly files: readonly FileReport[] },
  summary = '',
): void {
  const lines = result.files.flatMap(({ file, status, subject, version, id, messages }) => {
    if ((status === 'unchanged' || status === 'valid') && messages.length === 0) return [];
    const place = version === undefined ? `subject ${subject}` : `version ${version} of ${subject}, id ${id}`;
    return [`${file}: ${status}${subject === undefined ? '' : ` (${place})`}`, ...messages.map((text) => `  ${text}`)];
  });
  printResult(context, options, result, `${[...lines, `${countStatuses(result.files)}${summary}`].join('\n')}\n`);
}

function countStatuses(reports: readonly FileReport[]): string {
  const groups = Map.groupBy(reports, ({ status }) => status);
  return Array.from(groups, ([status, { length }]) => `${length} ${status}`).join(', ');
}
