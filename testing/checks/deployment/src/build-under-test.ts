import { readFileSync } from 'node:fs';
import { ownBinary, type ProgramOptions, runProgram } from '@streambus-testing/harness';
import { vi } from 'vitest';
import { readRepositoryFile } from './repository-files.ts';

const { TEST_BINARY: otherBinary, TEST_RULES: otherRules } = process.env;

/** Options for starting brokers: of the `bin/streambus.js` in `TEST_BINARY`, or else of this checkout. */
export const buildUnderTest: { readonly binary?: string } = otherBinary === undefined ? {} : { binary: otherBinary };

/** The alerting rules in the file `TEST_RULES`, or else those of this checkout. */
export function rulesUnderTest(): string {
  return otherRules === undefined
    ? readRepositoryFile('deploy/prometheus/streambus.rules.yml')
    : readFileSync(otherRules, 'utf8');
}

export interface CommandResult {
  readonly code: number | null;
  /** Stdout, then stderr. */
  readonly output: string;
}

/** Runs a command of the build under test. @param line - its arguments, separated by spaces */
export async function runCommand(
  bootstrap: string | undefined,
  line: string,
  options: ProgramOptions = {},
): Promise<CommandResult> {
  const parameters = [
    otherBinary ?? ownBinary,
    ...line.split(' '),
    ...(bootstrap === undefined ? [] : ['--bootstrap', bootstrap]),
  ];
  const { code, stdout, stderr } = await runProgram(process.execPath, parameters, options);
  return { code, output: `${stdout}${stderr}` };
}

/**
 * Repeats a command until it succeeds, because it can time out on a busy machine.
 *
 * @returns its output
 * @throws Error with the last output, after a minute
 */
export function runUntilDone(bootstrap: string, line: string, input = ''): Promise<string> {
  const attempt = async (): Promise<string> => {
    const { code, output } = await runCommand(bootstrap, line, { input });
    if (code !== 0) throw new Error(`streambus ${line.slice(0, 100)} exited with ${code}: ${output}`);
    return output;
  };
  return vi.waitFor(attempt, { timeout: 60_000, interval: 1000 });
}
