import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The repository's root. */
export const root: string = fileURLToPath(new URL('../../../..', import.meta.url));

/** What the test runner and its npm say of themselves; registry, proxy and cache stay those of the machine. */
const ofRunner =
  /^(npm_(package|lifecycle|command|execpath|node_execpath|config_(user_agent|local_prefix))|pnpm_|STREAMBUS_|VITEST|TEST$|NODE_(ENV|OPTIONS|PATH)|Path$)/;

/** What a user's shell has: the Node that runs this, and nothing of the repository's own. */
const environment: NodeJS.ProcessEnv = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !ofRunner.test(name))),
  PATH: `${dirname(process.execPath)}${delimiter}${process.env['PATH'] ?? ''}`,
};

/** Where a command is run, and for how long. */
interface RunOptions {
  readonly directory: string;
  /** Default 240 s. */
  readonly timeoutMs?: number;
  /** Further environment variables. */
  readonly variables?: Readonly<Record<string, string>>;
}

/** Runs a command as in a user's shell; resolves with all that it writes. @throws Error with the same when it fails */
export async function runIn(
  { directory, timeoutMs = 240_000, variables }: RunOptions,
  command: string,
  ...args: readonly string[]
): Promise<string> {
  // On Windows these two are batch files, which only a shell runs.
  const shell = process.platform === 'win32' && ['npm', 'npx'].includes(command);
  const child = spawn(shell ? [command, ...args.map((arg) => `"${arg}"`)].join(' ') : command, shell ? [] : args, {
    shell,
    cwd: directory,
    env: { ...environment, ...variables },
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: timeoutMs,
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text;
    });
  }
  const end = await new Promise<number | string | null>((resolve, reject) => {
    child.once('error', reject).once('close', (code, signal) => resolve(signal ?? code));
  });
  if (end !== 0) throw new Error(`${command} ${args.join(' ')} ended with ${end}:\n${output}`);
  return output;
}

/** Packs the `streambus` package by `npm pack`, which builds it; resolves with the path of its file. */
export async function packBroker(target: string): Promise<readonly string[]> {
  await runIn({ directory: root }, 'npm', 'pack', '--pack-destination', target, join(root, 'apps', 'broker'));
  return packedIn(target);
}

/** Packs library packages as a release does; resolves with the paths of their files. */
export async function packLibraries(target: string, names: readonly string[]): Promise<readonly string[]> {
  const pnpm = await prepareLibraries(names);
  const filters = names.flatMap((name) => ['--filter', name]);
  await runIn({ directory: root }, 'npx', ...pnpm, ...filters, 'pack', '--pack-destination', target);
  return packedIn(target);
}

/** Publishes every package as the release workflow does, but to a local registry and without provenance. */
export async function publishAll(registry: {
  readonly url: string;
  readonly variables: Readonly<Record<string, string>>;
}): Promise<void> {
  const pnpm = await prepareLibraries(await readdir(join(root, 'packages')));
  const publish = ['publish', '--no-git-checks', '--registry', registry.url];
  await runIn({ directory: root, variables: registry.variables }, 'npx', ...pnpm, ...publish);
}

/** Builds the packages. @returns the arguments of npx that run pnpm in all packages */
export async function prepareLibraries(names: readonly string[]): Promise<readonly string[]> {
  const { packageManager } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8')) as {
    readonly packageManager: string;
  };
  await runIn({ directory: root }, process.execPath, join('scripts', 'prepare.mjs'));
  for (const name of names) {
    const script = join('packages', name.replace('@streambus/', ''), 'scripts', 'bundle.ts');
    if (existsSync(join(root, script))) await runIn({ directory: root }, process.execPath, script);
  }
  // Each of them would prepare all again.
  return ['--yes', packageManager, '--config.ignore-scripts=true', '--recursive'];
}

async function packedIn(directory: string): Promise<readonly string[]> {
  return (await readdir(directory)).filter((name) => name.endsWith('.tgz')).map((name) => join(directory, name));
}

/** Installs packages into a directory by `npm install`, as a new user does. */
export async function install(directory: string, ...packages: readonly string[]): Promise<void> {
  await writeFile(join(directory, 'package.json'), '{ "name": "user", "private": true }');
  await runIn(
    { directory },
    'npm',
    'install',
    '--no-audit',
    '--no-fund',
    '--prefer-offline',
    '--save-dev',
    ...packages,
  );
}
