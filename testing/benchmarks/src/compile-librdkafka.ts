import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { makeTemporaryDirectory, runProgram } from '@streambus-testing/harness';

/** A program that is there until its owner is done. */
export interface CompiledProgram extends AsyncDisposable {
  readonly path: string;
}

/**
 * Compiles a program of `peers/` that uses librdkafka.
 *
 * @param name - of its source, without `.c`
 * @returns why it cannot be, where there is no compiler or no librdkafka to build with
 */
export async function compileWithLibrdkafka(name: string): Promise<CompiledProgram | string> {
  const source = fileURLToPath(new URL(`../peers/${name}.c`, import.meta.url));
  const directory = await makeTemporaryDirectory();
  const path = join(directory.path, name);
  let problem = 'there is no gcc';
  try {
    const built = await runProgram('gcc', ['-O2', '-Wall', '-o', path, source, '-lrdkafka', '-lm']);
    if (built.code === 0) return { path, [Symbol.asyncDispose]: () => directory[Symbol.asyncDispose]() };
    problem = `gcc with librdkafka-dev could not build it: ${built.stderr.trim().split('\n')[0] ?? ''}`;
  } catch {
    // There is none.
  }
  await directory[Symbol.asyncDispose]();
  return problem;
}
