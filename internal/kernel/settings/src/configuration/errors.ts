import { StreamBusError } from '@streambus/runtime';

/**
 * The errors of a configuration.
 *
 * - `CONFIG_UNKNOWN_KEY`: the setting does not exist.
 * - `CONFIG_BAD_VALUE`: the setting does not allow the value.
 * - `CONFIG_CONFLICT`: values that are valid individually and not together.
 * - `CONFIG_BAD_FILE`: the file cannot be read or is invalid.
 */
export const configErrorCodes = [
  'CONFIG_UNKNOWN_KEY',
  'CONFIG_BAD_VALUE',
  'CONFIG_CONFLICT',
  'CONFIG_BAD_FILE',
] as const;

/** One of {@link configErrorCodes}. */
export type ConfigErrorCode = (typeof configErrorCodes)[number];

/** An error with the key, its value, the source of the value, and what is allowed. */
export interface ConfigProblem {
  readonly code: ConfigErrorCode;
  readonly message: string;
}

/** An invalid configuration. `code` is that of the first problem, and the message has a line for each problem. */
export class ConfigError extends StreamBusError<ConfigErrorCode> {
  static override readonly classId: string = '@streambus/settings/ConfigError';
  override readonly name = 'ConfigError';
  /** At least one. */
  readonly problems: readonly ConfigProblem[];

  constructor(first: ConfigProblem, ...others: readonly ConfigProblem[]) {
    const problems = [first, ...others];
    super(first.code, problems.map((problem) => problem.message).join('\n'));
    this.problems = problems;
  }
}
