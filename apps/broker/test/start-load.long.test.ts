import { existsSync, readdirSync, readFileSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, vi } from 'vitest';
import { makeDirectory, startCli } from './cli-process.ts';

const bundleDirectory = fileURLToPath(new URL('../dist/bundle/', import.meta.url));

/** Code of the bundle that a start may load. More of it takes memory and time of every broker: load it when it is first used. */
const maxSourceBytes = 3_450_000;

/** Parts of the bundle that no start needs. */
const laterParts = [
  ...['certs', 'cluster', 'console', 'dist', 'exposition', 'http-server', 'pino-pretty'],
  ...['load-credentials', 'peer-watch', 'rare-handlers'],
  ...['registry-http', 'running-registry', 'webapi'],
];

/** Parts of Node that take a broker more than 10 ms, or 1 MiB of memory. */
const laterBuiltins = ['NativeModule internal/deps/undici/undici', 'NativeModule http', 'NativeModule inspector'];

const storedIn = (directory: string): readonly string[] => {
  const own = readdirSync(directory).find((name) => name.startsWith('streambus-'));
  return own === undefined
    ? []
    : readdirSync(join(directory, own))
        .filter((name) => name.includes('.cjs-'))
        .map((name) => join(directory, own, name));
};

/** Starts a broker, stops it, and returns the files with its compiled code. */
async function startOnce(
  directory: string,
  environment: Readonly<Record<string, string>> = {},
): Promise<readonly string[]> {
  await using broker = startCli(
    ['start', '--kafka-listen', '127.0.0.1:0', '--admin-listen', '127.0.0.1:0', '--storage', 'memory'],
    {
      environment: { NODE_COMPILE_CACHE: directory, ...environment },
    },
  );
  await broker.line(/^streambus ready/m);
  broker.process.kill('SIGTERM');
  expect((await broker.ended).code).toBe(0);
  return storedIn(directory);
}

const writtenAt = (files: readonly string[]): readonly number[] => files.map((file) => statSync(file).mtimeMs);

it('keeps the functions that the first three starts have compiled', async () => {
  using directory = makeDirectory();
  const files = await startOnce(directory.path);
  expect(files.length).toBeGreaterThan(10);
  for (let start = 2; start <= 3; start++) {
    const earlier = writtenAt(files);
    await startOnce(directory.path);
    expect(writtenAt(files).filter((time, index) => time === earlier[index])).toEqual([]);
  }
  const before = writtenAt(files);
  await startOnce(directory.path);
  expect(writtenAt(files)).toEqual(before);
});

it('compiles again what is damaged', async () => {
  using directory = makeDirectory();
  await startOnce(directory.path);
  await startOnce(directory.path);
  const [damaged = '', ...others] = await startOnce(directory.path);
  truncateSync(damaged, statSync(damaged).size - 1);
  const before = writtenAt([damaged]);
  const beforeOthers = writtenAt(others);
  await startOnce(directory.path);
  expect(writtenAt([damaged])).not.toEqual(before);
  expect(writtenAt(others)).toEqual(beforeOthers);
});

it('caches in the home directory, and leaves the temporary directory alone', async () => {
  using home = makeDirectory();
  using temporary = makeDirectory();
  const environment = { NODE_COMPILE_CACHE: '', XDG_CACHE_HOME: '', HOME: home.path, TMPDIR: temporary.path };
  expect((await startOnce(join(home.path, '.cache'), environment)).length).toBeGreaterThan(10);
  expect(readdirSync(temporary.path)).toEqual([]);
});

it('keeps nothing when Node may not either', async () => {
  using directory = makeDirectory();
  expect(await startOnce(directory.path, { NODE_DISABLE_COMPILE_CACHE: '1' })).toEqual([]);
});

it('loads nothing that a start does not need', async () => {
  using directory = makeDirectory();
  const list = join(directory.path, 'builtins.json');
  await using broker = startCli(
    ['start', '--kafka-listen', '127.0.0.1:0', '--admin-listen', '127.0.0.1:0', '--storage', 'memory'],
    {
      environment: {
        NODE_COMPILE_CACHE: directory.path,
        NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(`
        import { writeFileSync } from 'node:fs';
        const begun = process.moduleLoadList.length;
        process.once('SIGUSR2', () => writeFileSync(${JSON.stringify(list)}, JSON.stringify(process.moduleLoadList.slice(begun))));`)}`,
      },
    },
  );
  await broker.line(/^streambus ready/m);
  await vi.waitUntil(() => storedIn(directory.path).some((file) => file.includes('main.cjs')), { timeout: 120_000 });
  const parts = storedIn(directory.path).map((file) => /broker-(.+\.cjs)-/.exec(file)?.[1] ?? file);
  broker.process.kill('SIGUSR2');
  await vi.waitUntil(() => existsSync(list) && readFileSync(list, 'utf8').endsWith(']'), { timeout: 120_000 });
  const sourceBytes = parts.reduce((sum, name) => sum + statSync(join(bundleDirectory, name)).size, 0);
  expect(sourceBytes).toBeLessThan(maxSourceBytes);
  expect(parts.filter((name) => laterParts.includes(name.replace(/-[\w-]{8}\.cjs$/, '')))).toEqual([]);
  const builtins: readonly string[] = JSON.parse(readFileSync(list, 'utf8'));
  expect(builtins.filter((name) => laterBuiltins.includes(name))).toEqual([]);
});
