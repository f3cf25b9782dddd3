import { globSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cached, fetchBy, MissingError, runOrThrow } from '@streambus-testing/harness';
import type { ClientCommand } from './client-program.ts';

const programs = fileURLToPath(new URL('../programs/java', import.meta.url));

/** Maven's local repository is made for one Maven at a time. */
let lastFetch: Promise<unknown> = Promise.resolve();

/** How a program is run with the libraries of a pom; both are in `programs/java`, or have absolute paths. @throws MissingError */
export async function javaCommand(program: string, pom: string, ...options: readonly string[]): Promise<ClientCommand> {
  const classPath = await javaClassPath(program, pom, ...options);
  // These programs live for seconds: compiling them well would take longer than they run.
  const machine = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xmx512m'];
  return { command: 'java', parameters: [...machine, '-cp', classPath, basename(program)] };
}

/** Runs a command on Java 17. From Java 24 on, clients before Kafka 3.9.1 cannot use SASL (KAFKA-17078). @throws MissingError */
export function onJava17(command: ClientCommand): ClientCommand {
  const [java] = globSync('/usr/lib/jvm/*-17-*/bin/java');
  if (java === undefined) throw new MissingError('Java 17 is not in /usr/lib/jvm');
  return { ...command, command: java };
}

/**
 * Compiles a program; resolves with the class path for `java -cp`.
 *
 * @param program - a file of `programs/java` or an absolute path, without `.java`
 * @throws MissingError
 */
export async function javaClassPath(program: string, pom: string, ...options: readonly string[]): Promise<string> {
  const libraries = await javaLibraries(pom, ...options);
  const source = resolve(programs, `${program}.java`);
  // The programs of the oldest client run on Java 17.
  const release = '--release=17';
  const classes = await cached('java-classes', [release, libraries, await readFile(source)], async (directory) => {
    await runOrThrow('javac', release, '-nowarn', '-cp', `${libraries}/*`, '-d', directory, source);
  });
  return `${classes}:${libraries}/*`;
}

/** The directory of the jars that a pom of `programs/java`, or at an absolute path, names. @throws MissingError */
export function javaLibraries(pom: string, ...options: readonly string[]): Promise<string> {
  const fetching = lastFetch.then(() => fetchLibraries(pom, options));
  lastFetch = fetching.catch(() => {});
  return fetching;
}

async function fetchLibraries(pom: string, options: readonly string[]): Promise<string> {
  const file = resolve(programs, pom);
  return cached('java-libraries', [options.join(' '), await readFile(file)], async (directory) => {
    const where = [`-DoutputDirectory=${directory}`, ...options];
    await fetchBy('mvn', '--batch-mode', '--quiet', '--file', file, 'dependency:copy-dependencies', ...where);
  });
}
