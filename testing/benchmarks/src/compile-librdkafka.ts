import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { makeTemporaryDirectory, runProgram } from '@streambus-testing/harness';
import { OptionError } from './options.ts';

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
  const flags = prefixFlags();
  const directory = await makeTemporaryDirectory();
  const path = join(directory.path, name);
  let problem = 'there is no gcc';
  try {
    const built = await runProgram('gcc', [
      '-std=gnu23',
      '-O2',
      '-Wall',
      '-o',
      path,
      source,
      ...flags,
      '-lrdkafka',
      '-lm',
    ]);
    if (built.code === 0) return { path, [Symbol.asyncDispose]: () => directory[Symbol.asyncDispose]() };
    problem = `gcc with librdkafka-dev could not build it: ${built.stderr.trim().split('\n')[0] ?? ''}`;
  } catch {
    // There is none.
  }
  await directory[Symbol.asyncDispose]();
  return problem;
}

/** A distribution's librdkafka can be years old, so `LIBRDKAFKA_PREFIX` may name another installation. */
function prefixFlags(): string[] {
  const given = process.env['LIBRDKAFKA_PREFIX'];
  if (!given) return [];
  const prefix = resolve(given);
  // Otherwise gcc would silently use the system's.
  if (!existsSync(`${prefix}/include/librdkafka/rdkafka.h`))
    throw new OptionError(`LIBRDKAFKA_PREFIX is ${prefix}, which has no include/librdkafka/rdkafka.h`);
  return [`-I${prefix}/include`, `-L${prefix}/lib`, `-Wl,-rpath,${prefix}/lib`];
}
