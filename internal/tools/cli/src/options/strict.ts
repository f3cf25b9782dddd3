import type { WarningCode } from '@streambus/runtime';
import type { Command } from 'commander';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import { advise } from '../output/warning.ts';

/** The option of {@link addStrictOptions}. */
export interface StrictOption {
  readonly strict?: true;
}

/** Gives `--strict` to the commands that take `--command-config`, unless they describe it themselves. */
export function addStrictOptions(command: Command): void {
  const has = (flag: string): boolean => command.options.some(({ long }) => long === flag);
  if (has('--command-config') && !has('--strict'))
    command.addOption(
      command
        .createOption('--strict', 'refuse doubtful input, such as an empty file (environment: STREAMBUS_STRICT=1)')
        .helpGroup('Connection:'),
    );
  for (const inner of command.commands) addStrictOptions(inner);
}

/** `STREAMBUS_STRICT=1` stands for `--strict`. Unlike the flag, it can be set for versions and commands without it. */
export function applyStrictVariable(command: Command, { environment }: CliContext): void {
  const hasOption = command.options.some(({ long }) => long === '--strict');
  if (hasOption && /^(?:1|true)$/i.test(environment['STREAMBUS_STRICT'] ?? ''))
    command.setOptionValueWithSource('strict', true, 'env');
}

/** Reports input that has a meaning, but may be a mistake. @throws CliError CLI_USAGE with `--strict` */
export function warnOrRefuse(
  context: Pick<CliContext, 'stderr'>,
  { strict }: StrictOption,
  problem: string,
  code: WarningCode,
): void {
  if (strict === true) throw new CliError('CLI_USAGE', problem);
  advise(context, toWarning(problem), code);
}

/** The text of a warning about a problem that `--strict` refuses. */
export function toWarning(problem: string): string {
  return `warning: ${problem} (an error with --strict)`;
}
