import { StreamBusError } from '@streambus/runtime';

/** Exit codes: 0 success, 1 failure, 2 wrong usage. */
export const exitCodes = { done: 0, failed: 1, usage: 2, interrupted: 130 } as const;

/**
 * Reasons for the failure of a command.
 *
 * - `CLI_USAGE`: a wrong argument.
 * - `CLI_FAILED`: the broker or the system reported an error.
 */
const cliErrorCodes = ['CLI_USAGE', 'CLI_FAILED'] as const;

/** One of {@link cliErrorCodes}. */
type CliErrorCode = (typeof cliErrorCodes)[number];

/** An error of a command, whose message is one line with advice. */
export class CliError extends StreamBusError<CliErrorCode> {
  static override readonly classId: string = '@streambus/cli/CliError';
  override readonly name = 'CliError';

  constructor(code: CliErrorCode, message: string, options: { readonly cause?: unknown } = {}) {
    super(code, message, options);
  }
}
