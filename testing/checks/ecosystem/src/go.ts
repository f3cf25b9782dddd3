import { readdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cached, fetchBy, runOrThrow } from '@streambus-testing/harness';
import type { ClientCommand } from './client-program.ts';

const programs = fileURLToPath(new URL('../programs/go', import.meta.url));

let binaries: Promise<string> | undefined;

/** How a program of `programs/go` is run. @throws MissingError */
export async function goCommand(program: string): Promise<ClientCommand> {
  binaries ??= build();
  return { command: join(await binaries, program), parameters: [] };
}

/** How a file of Go is run that uses packages of `programs/go/go.mod`. Its binary is beside it. @throws MissingError */
export async function goFileCommand(file: string): Promise<ClientCommand> {
  await fetchBy('go', '-C', programs, 'mod', 'download');
  const binary = join(dirname(file), 'program');
  await runOrThrow('go', '-C', programs, 'build', '-o', binary, file);
  return { command: binary, parameters: [] };
}

/** Like {@link goFileCommand}, for a file of tests. */
export async function goTestCommand(file: string): Promise<ClientCommand> {
  await fetchBy('go', '-C', programs, 'mod', 'download');
  const binary = join(dirname(file), 'tests');
  await runOrThrow('go', '-C', programs, 'test', '-c', '-vet=off', '-o', binary, file);
  return { command: binary, parameters: ['-test.v'] };
}

/** The directory of all their binaries. */
async function build(): Promise<string> {
  const files = (await readdir(programs, { recursive: true }))
    .filter((name) => /\.(go|mod|sum)$/.test(name))
    .toSorted();
  const contents = await Promise.all(files.map((name) => readFile(join(programs, name))));
  return cached('go', contents, async (directory) => {
    await fetchBy('go', '-C', programs, 'mod', 'download');
    const packages = ['franz-go', 'franz-go-registry', 'franz-go-transactions', 'sarama', 'sarama-transactions'];
    await runOrThrow('go', '-C', programs, 'build', '-o', `${directory}/`, ...packages.map((name) => `./${name}`));
  });
}
