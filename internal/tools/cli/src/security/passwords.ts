import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { toError } from '@streambus/runtime';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import { type StrictOption, warnOrRefuse } from '../options/strict.ts';
import { warn } from '../output/warning.ts';
import { type InputContext, readBytes } from '../records/input.ts';
import { decodeText } from '../records/text-file.ts';

/** The content of a password file. */
export interface FilePassword {
  /** Without its line end and any blank lines after it. */
  readonly password: string;
  /** Without the last line end only, if that differs. Release 0.1.0 stored this form for a new user. */
  readonly untrimmedPassword?: string;
}

/** Reads a password from a file. @throws CliError */
export async function readPasswordFile(
  context: InputContext & Pick<CliContext, 'stderr'>,
  option: string,
  path: string,
  strictness: StrictOption,
): Promise<FilePassword> {
  const source = `${option} ${path}`;
  const text = await readBytes(context, path)
    .then(decodeText)
    .catch((thrown) => {
      throw new CliError('CLI_USAGE', `${source} ${toError(thrown).message}`, { cause: thrown });
    });
  const password = text.replace(/[\r\n]\s*$/, '');
  if (password.trim() === '') throw new CliError('CLI_USAGE', `${source} is empty`);
  if (/[\r\n]/.test(password))
    warnOrRefuse(
      context,
      strictness,
      `${source} has several lines, which together are the password`,
      'SB_PASSWORD_LINES',
    );
  // On Windows, `echo secret > file` writes the space too.
  if (password !== password.trim())
    warn(context, `${source} begins or ends with a space, which is part of the password`, 'SB_PASSWORD_WHITESPACE');
  const untrimmedPassword = text.replace(/\r?\n$/, '');
  return untrimmedPassword === password ? { password } : { password, untrimmedPassword };
}

/** Prompts for a password on the terminal without echoing it. @throws CliError if it is empty, or the user cancels */
export async function promptForPassword(
  context: Pick<CliContext, 'stdin' | 'stderr'>,
  question: string,
): Promise<string> {
  const { stdin, stderr } = context;
  const silent = new Writable({ write: (_chunk, _encoding, done) => done() });
  const terminal = createInterface({ input: stdin, output: silent, terminal: true, historySize: 0 });
  const cancelled = new Promise<undefined>((resolve) => {
    for (const event of ['SIGINT', 'close'] as const) terminal.once(event, () => resolve(undefined));
  });
  try {
    const answer = terminal.question('');
    // Prompt only now: earlier, the terminal would echo what the user types.
    stderr.write(`${question}: `);
    const password = await Promise.race([answer, cancelled]);
    if (password === undefined) throw new CliError('CLI_FAILED', 'no password was entered');
    if (password === '') throw new CliError('CLI_USAGE', 'the password is empty; allowed: at least one character');
    return password;
  } finally {
    terminal.close();
    stderr.write('\n');
  }
}
