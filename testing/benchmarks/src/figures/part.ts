import { readdir } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { javaLibraries } from '@streambus-testing/ecosystem';
import { runOrThrow } from '@streambus-testing/harness';
import { compileWithLibrdkafka } from '../compile-librdkafka.ts';
import type { Recorder } from './recorder.ts';

export interface PartContext {
  readonly recorder: Recorder;
  /** Owns the part's servers. */
  readonly stack: AsyncDisposableStack;
  readonly directory: string;
  /** Aborts when the part is interrupted. */
  readonly signal: AbortSignal;
}

export function notePackageVersion(recorder: Recorder, name: string): void {
  const { version }: { version: string } = createRequire(import.meta.url)(`../../node_modules/${name}/package.json`);
  recorder.noteVersion(name, version);
}

export async function noteKafkaVersion(recorder: Recorder): Promise<void> {
  const jars = await readdir(await javaLibraries('kafka.xml'));
  recorder.noteVersion('Apache Kafka', jars.find((name) => name.startsWith('kafka-server-')) ?? '');
  recorder.noteVersion('Java', await runOrThrow('java', '--version'));
}

/** Returns the path of the compiled `librdkafka-bench`. */
export async function compileLoadProgram({ recorder, stack }: PartContext): Promise<string> {
  const program = await compileWithLibrdkafka('librdkafka-bench');
  if (typeof program === 'string') throw new Error(program);
  const { path } = stack.use(program);
  recorder.noteVersion('librdkafka', await runOrThrow(path, 'version'));
  return path;
}
