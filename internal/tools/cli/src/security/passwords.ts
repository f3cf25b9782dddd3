import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { toError } from '@streambus/runtime';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import { readTextFile } from '../records/text-file.ts';

/** Reads a password from a file, without a trailing line break. @throws CliError */
export async function readPasswordFile(
  context: Pick<CliContext, 'disk'>,
  option: string,
  path: string,
): Promise<string> {
  let text: string;
  try {
    text = await readTextFile(context, path);
  } catch (thrown) {
    throw new CliError('CLI_USAGE', `${option} ${path} ${toError(thrown).message}`);
  }
  return checkPassword(withoutLineEnd(text), `${option} ${path}`);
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
    return checkPassword(password, 'the password');
  } finally {
    terminal.close();
    stderr.write('\n');
  }
}

/** Reads a password from stdin, up to its end. @throws CliError when it is empty */
export async function readPasswordFromStdin({ stdin }: Pick<CliContext, 'stdin'>): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of stdin) chunks.push(Buffer.from(chunk));
  return checkPassword(withoutLineEnd(Buffer.concat(chunks).toString()), 'the password on stdin');
}

function withoutLineEnd(text: string): string {
  return text.replace(/\r?\n$/, '');
}

function checkPassword(password: string, where: string): string {
  if (password === '') throw new CliError('CLI_USAGE', `${where} is empty; allowed: at least one character`);
  return password;
}
