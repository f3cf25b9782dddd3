import { runProgram } from '@streambus-testing/processes';

/** Something that a test needs is not on this machine, and cannot be fetched. */
export class MissingError extends Error {
  override readonly name: string = 'MissingError';
}

/** How long packages may take to arrive: a slow registry is as good as none. */
const fetchTimeoutMs = 180_000;
const runTimeoutMs = 480_000;

/** Runs a program that has to succeed; resolves with its stdout. @throws MissingError where the machine does not have the program */
export async function runOrThrow(program: string, ...parameters: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await runOn(program, parameters, runTimeoutMs);
  if (code === 0) return stdout.toString();
  throw new Error(`${program} ${parameters.join(' ')} ended with ${code}: ${stdout}${stderr}`);
}

/** Runs a package manager; resolves with its stdout. @throws MissingError when it fails, for whatever reason */
export async function fetchBy(program: string, ...parameters: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await runOn(program, parameters, fetchTimeoutMs);
  if (code === 0) return stdout.toString();
  const reason = `${stdout}${stderr}`.trim().split('\n').at(-1) ?? '';
  throw new MissingError(`packages cannot be fetched: ${program} ended with ${code}: ${reason}`);
}

async function runOn(program: string, parameters: readonly string[], timeoutMs: number): ReturnType<typeof runProgram> {
  try {
    return await runProgram(program, parameters, { timeoutMs });
  } catch (thrown) {
    throw new MissingError(`this machine has no ${program}`, { cause: thrown });
  }
}

/** Skips a test, with the reason, where this machine lacks what it needs; throws any other error. */
export function skipMissing(context: { readonly skip: (reason: string) => never }, thrown: unknown): never {
  if (!(thrown instanceof MissingError)) throw thrown;
  return context.skip(thrown.message);
}
