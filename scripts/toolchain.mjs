// What `npm start` and `npm test` need before they begin. Plain JavaScript without dependencies: it runs on whatever Node (20 or
// later) the machine has, before anything is installed.
import { spawn } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { constants } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const repositoryRoot = dirname(dirname(fileURLToPath(import.meta.url)));

export const brokerDirectory = join(repositoryRoot, 'apps', 'broker');

const binDirectory = join(repositoryRoot, 'node_modules', '.bin');
const lockfile = join(repositoryRoot, 'pnpm-lock.yaml');
const windows = process.platform === 'win32';
const passedOn = /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']);

/** The Node that the repository pins, a dev dependency like any other. */
export const pinnedNode = join(repositoryRoot, 'node_modules', 'node', 'bin', windows ? 'node.exe' : 'node');

/** The script that starts turbo. */
export const turbo = join(repositoryRoot, 'node_modules', 'turbo', 'bin', 'turbo');

/**
 * Sets the variables with which child processes run a set of tests. Their names do not begin with STREAMBUS_, because
 * brokers take those for settings.
 *
 * @param {string} set - `ordinary`, `long` or `all`
 */
export function selectTests(set) {
  process.env['TEST_SET'] = set;
  // Ordinary tests do the same each time. Long tests use new seeds.
  if (set === 'ordinary') process.env['TEST_SEED'] ??= '1';
  // Only the first process that loads a source file has to compile it.
  process.env['NODE_COMPILE_CACHE'] ??= join(repositoryRoot, 'node_modules', '.cache', 'node');
}

/** The environment in which `node` means the pinned one, for this process's children and theirs. */
export function toolchainEnvironment() {
  // Windows spells it `Path`, and a child would get only one of the two spellings.
  const { Path: _, ...others } = process.env;
  const PATH = `${binDirectory}${delimiter}${process.env['PATH'] ?? ''}`;
  return { ...(windows ? others : process.env), PATH, TURBO_TELEMETRY_DISABLED: '1' };
}

/**
 * Installs what is missing and builds what has changed. Resolves with how the step that failed ended, or undefined when all
 * is ready.
 *
 * @param {readonly string[]} tasks - turbo's
 * @returns {Promise<Ending | undefined>}
 */
export async function prepare(tasks = ['build', 'bundle']) {
  const failure = await install();
  if (failure !== undefined) return failure;
  /** @type {Buffer[]} */
  const output = [];
  const ending = await run(pinnedNode, [turbo, 'run', ...tasks], { stdio: ['ignore', 'pipe', 'pipe'] }, (child) => {
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => output.push(chunk));
  });
  if (ending.code === 0) return undefined;
  process.stderr.write(Buffer.concat(output));
  return ending;
}

/**
 * Installs what is missing, and builds only the given published packages.
 *
 * @param {readonly string[]} directories
 * @returns {Promise<Ending | undefined>}
 */
export async function preparePackages(directories) {
  const bundles = directories.filter((directory) => existsSync(join(directory, 'scripts', 'bundle.ts')));
  const libraries = directories.filter((directory) => !bundles.includes(directory));
  let failure = await install();
  for (const directory of bundles) failure ??= await bundle(directory);
  if (failure !== undefined || libraries.length === 0) return failure;
  process.stderr.write('Building the libraries.\n');
  return prepare(['build', ...libraries.map((directory) => `--filter=${manifestOf(directory).name}`)]);
}

/**
 * Builds the published package and nothing else: in a clone that npm made to install it, there is only what that needs.
 *
 * @returns {Promise<Ending | undefined>}
 */
export async function preparePackage() {
  // npm runs this for each "npx streambus" in a clone as well.
  return isInstalled()
    ? bundle(brokerDirectory)
    : ((await install('--filter', '{./apps/broker}...')) ?? (await bundle(brokerDirectory, process.execPath)));
}

/**
 * Bundles a package from the sources, unless none of them has changed.
 *
 * @param {string} directory
 */
async function bundle(directory, node = pinnedNode) {
  const entry = directory === brokerDirectory ? 'main.cjs' : 'index.cjs';
  const bundled = changedMs(join(directory, 'dist', 'bundle', entry));
  const sources = packageDirectories().flatMap((one) =>
    ['src', 'scripts'].flatMap((part) => sourcesIn(join(one, part))),
  );
  const shared = ['third-party-notices.ts', 'without-zod-globals.ts', 'write-build.ts'].map((name) =>
    join(repositoryRoot, 'scripts', name),
  );
  const copied = ['systemd', 'prometheus'].flatMap((name) => sourcesIn(join(repositoryRoot, 'deploy', name)));
  const isCurrent = [lockfile, ...shared, ...copied, ...sources].every((file) => changedMs(file) < bundled);
  if (isCurrent) return undefined;
  process.stderr.write(`Building ${manifestOf(directory).name}.\n`);
  return step(node, [join(directory, 'scripts', 'bundle.ts')]);
}

/** @param {string} directory */
function manifestOf(directory) {
  return JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8'));
}

/**
 * Its files without tests, and its directories, which change when a file is removed.
 *
 * @param {string} directory
 * @returns {readonly string[]}
 */
function sourcesIn(directory) {
  if (!existsSync(directory)) return [];
  const names = readdirSync(directory, { recursive: true, encoding: 'utf8' });
  return [directory, ...names.filter((name) => !name.endsWith('.test.ts')).map((name) => join(directory, name))];
}

function packageDirectories() {
  return ['packages', 'internal/kernel', 'internal/services', 'internal/tools', 'apps'].flatMap((group) =>
    readdirSync(join(repositoryRoot, group)).map((name) => join(repositoryRoot, group, name)),
  );
}

/**
 * When a file was last changed; 0 when it is not there.
 *
 * @param {string} file
 */
function changedMs(file) {
  return statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}

/**
 * Installs the dependencies unless they are up to date.
 *
 * @param {readonly string[]} filter which packages; all without one
 * @returns {Promise<Ending | undefined>}
 */
export async function install(...filter) {
  if (isInstalled()) return undefined;
  const { packageManager } = manifestOf(repositoryRoot);
  process.stderr.write('Installing the dependencies. The first time takes a minute.\n');
  // Without its warnings about the Node that runs this: everything later runs on the pinned one.
  const args = ['--yes', packageManager, 'install', '--frozen-lockfile', '--loglevel=error', ...filter];
  // On Windows npx is a batch file, which only a shell runs.
  return step(windows ? `npx ${args.join(' ')}` : 'npx', windows ? [] : args, {
    // pnpm asks before it removes a directory that another installer made; there is no user to answer.
    env: { ...withoutInstallFlags(process.env), CI: 'true' },
    shell: windows,
  });
}

/**
 * npm passes its flags to scripts in the environment. With those of `npm install --global URL`, npx fails to install pnpm into its cache.
 *
 * @param {NodeJS.ProcessEnv} environment
 */
function withoutInstallFlags(environment) {
  const flag = /^npm_config_(global|location|force|save|include|omit|dry_run|package_lock_only)$/i;
  return Object.fromEntries(Object.entries(environment).filter(([name]) => !flag.test(name)));
}

/** pnpm leaves a copy of the lockfile that it installed; as long as it is the same there is nothing to do. */
function isInstalled() {
  const installed = join(repositoryRoot, 'node_modules', '.pnpm', 'lock.yaml');
  if (!existsSync(pinnedNode) || !existsSync(join(binDirectory, 'streambus')) || !existsSync(installed)) return false;
  return readFileSync(installed).equals(readFileSync(lockfile));
}

/**
 * @param {string} command
 * @param {readonly string[]} args
 * @param {import('node:child_process').SpawnOptions} options
 * @returns {Promise<Ending | undefined>}
 */
async function step(command, args, options = {}) {
  // The output of preparing goes to stderr: stdout belongs to the command that was asked for.
  const ending = await run(command, args, { ...options, stdio: ['ignore', process.stderr, process.stderr] });
  return ending.code === 0 ? undefined : ending;
}

/**
 * Runs a command at the repository's root, passing signals on, and resolves with how it ended.
 *
 * @typedef {{ readonly code: number | null, readonly signal: NodeJS.Signals | null }} Ending
 *
 * @param {string} command
 * @param {readonly string[]} args
 * @param {import('node:child_process').SpawnOptions} options
 * @param {(child: import('node:child_process').ChildProcess) => void} onSpawn
 * @returns {Promise<Ending>}
 */
export function run(command, args, options = {}, onSpawn = () => {}) {
  return new Promise((resolve, reject) => {
    /** @param {NodeJS.Signals} signal */
    const onSignal = (signal) => passOn(child, signal);
    // Before the command can say anything: a process that reads its output may send a signal at once.
    for (const signal of passedOn) process.on(signal, onSignal);
    const child = spawn(command, args, {
      cwd: repositoryRoot,
      stdio: 'inherit',
      env: toolchainEnvironment(),
      ...options,
    });
    onSpawn(child);
    child.on('error', reject);
    child.on('close', (code, signal) => {
      for (const name of passedOn) process.off(name, onSignal);
      resolve({ code, signal });
    });
  });
}

/**
 * @param {import('node:child_process').ChildProcess} child
 * @param {NodeJS.Signals} signal
 */
function passOn(child, signal) {
  // Ctrl-C reaches the whole foreground group anyway; a second one would mean "now, not cleanly".
  // On Windows every signal comes from the console, and passing one on would kill the child.
  if (windows || (signal === 'SIGINT' && process.stdin.isTTY)) return;
  child.kill(signal);
}

/**
 * Ends this process as the child ended: with its exit code, or by its signal.
 *
 * @param {Ending} ending
 */
export function exitLike({ code, signal }) {
  if (signal === null) process.exit(code ?? 1);
  process.kill(process.pid, signal);
  // Where the signal does not end a process, the shell's convention for one that it ended.
  setTimeout(() => process.exit(128 + (constants.signals[signal] ?? 0)), 1000);
}
