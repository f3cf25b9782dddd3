import type { CliContext } from '../base/context.ts';
import { toTerminalText } from './terminal-text.ts';

/** Options for the output of a command. */
export interface ResultOptions {
  readonly json?: true;
}

/** Writes the result of a command: the value as JSON, or the text. */
export function printResult({ stdout }: CliContext, { json }: ResultOptions, value: unknown, text: string): void {
  const output = json === true ? `${JSON.stringify(value, undefined, 2)}\n` : text;
  stdout.write(stdout.isTTY === true ? toTerminalText(output) : output);
}
