import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { makeTemporaryDirectory, type TemporaryDirectory } from '@streambus-testing/harness';
import { startBroker, type TestBroker } from 'streambus';
import { afterAll, beforeAll, expect, it } from 'vitest';
import {
  brokerPrograms,
  copyProgram,
  install,
  packBroker,
  packLibraries,
  root,
  runIn,
  toolchainFiles,
} from '../src/index.ts';

const expected = 'coffee tea milk coffee tea milk\n';
const toolchains = [
  ...['esbuild@0.28', 'webpack@5', 'next@16', 'react@19', 'react-dom@19', 'jest@30', 'vitest@5', 'bun@1', 'deno@2'],
  ...[
    'typescript@5',
    '@types/node@24',
    '@nestjs/common@11',
    '@nestjs/core@11',
    'reflect-metadata',
    'rxjs',
    'bluebird@3',
  ],
];

let application: TemporaryDirectory;
/** Bundles run here, where no package is installed. */
let deployed: TemporaryDirectory;
let broker: TestBroker;

function run(directory: TemporaryDirectory, command: string, ...args: readonly string[]): Promise<string> {
  const variables = {
    BROKER: broker.bootstrap,
    NO_COLOR: '1',
    NEXT_TELEMETRY_DISABLED: '1',
    DENO_NO_UPDATE_CHECK: '1',
    DO_NOT_TRACK: '1',
  };
  return runIn({ directory: directory.path, variables }, command, ...args);
}

const tool = (name: string, ...args: readonly string[]): Promise<string> =>
  run(application, join(application.path, 'node_modules', '.bin', name), ...args);

beforeAll(async () => {
  [application, deployed, broker] = await Promise.all([
    makeTemporaryDirectory(),
    makeTemporaryDirectory(),
    startBroker(),
  ]);
  await packBroker(application.path);
  const names = ['client', 'kafkajs', 'raft-node', 'raft', 'log', 'transport', 'runtime'].map(
    (name) => `@streambus/${name}`,
  );
  const packed = await packLibraries(application.path, names);
  const packages = packed.map((file) => (file.includes('streambus-kafkajs') ? `kafkajs@file:${file}` : file));
  await install(application.path, ...packages, ...toolchains);
  for (const [name, text] of Object.entries(toolchainFiles)) {
    await mkdir(dirname(join(application.path, name)), { recursive: true });
    await writeFile(join(application.path, name), text);
  }
  // The tools that do not read TypeScript use its output.
  await tool('tsc', '-p', 'tsconfig.nest.json');
}, 600_000);

afterAll(async () => {
  await broker?.close();
  await Promise.all([application, deployed].map((directory) => directory?.[Symbol.asyncDispose]()));
});

it('runs in NestJS, compiled with module: commonjs', async () => {
  expect(await run(application, process.execPath, 'compiled/nest.js')).toBe(expected);
});

it.each([
  ['esm', 'esbuild.mjs'],
  ['cjs', 'esbuild.cjs'],
])('is bundled by esbuild as %s without externals', async (format, file) => {
  const flags = ['--bundle', '--minify', '--platform=node', `--format=${format}`, '--log-level=warning'];
  expect(await tool('esbuild', 'main.ts', ...flags, `--outfile=${join(deployed.path, file)}`)).toBe('');
  expect(await run(deployed, process.execPath, file, `esbuild-${format}`)).toBe(expected);
});

it('is bundled by webpack without externals or warnings', async () => {
  await run(application, process.execPath, 'webpack.cjs', deployed.path);
  expect(await run(deployed, process.execPath, 'webpack.cjs')).toBe(expected);
});

it('compresses without the native library, and finds it beside a bundle', async () => {
  await tool('esbuild', 'snappy.cjs', '--bundle', '--platform=node', `--outfile=${join(deployed.path, 'snappy.cjs')}`);
  expect(await run(deployed, process.execPath, 'snappy.cjs')).toBe('sent in JavaScript\n');
  await mkdir(join(deployed.path, 'node_modules'));
  await symlink(join(root, 'node_modules', 'snappy'), join(deployed.path, 'node_modules', 'snappy'));
  expect(await run(deployed, process.execPath, 'snappy.cjs')).toBe('sent natively\n');
});

it('runs in a route of Next.js, where a route and a page also share a store', async () => {
  await tool('next', 'build');
  const responses = await run(application, process.execPath, 'next-request.cjs');
  expect(responses).toContain(expected);
  expect(responses).toContain('<p>theme is dark</p>');
});

it('runs in Jest with real and fake timers', async () => {
  expect(await tool('jest', '--config', 'jest/jest.config.json')).toContain('3 passed, 3 total');
});

it('runs in Vitest with real and fake timers', async () => {
  expect(await tool('vitest', 'run', '--dir', 'vitest', '--testTimeout', '120000')).toMatch(/Tests +1 passed/);
});

it('runs in Bun', async () => {
  expect(await tool('bun', 'main.ts', 'bun')).toBe(expected);
});

it('runs in Deno', async () => {
  expect(await tool('deno', 'run', '--allow-all', '--no-lock', 'main.ts', 'deno')).toBe(expected);
});

it.each(brokerPrograms)('the program "%s" runs in Bun', async (name) => {
  expect(await tool('bun', await copyProgram(name, application.path))).toBe('ok\n');
});

it.each(brokerPrograms)('the program "%s" runs in Deno', async (name) => {
  expect(await tool('deno', 'run', '--allow-all', '--no-lock', await copyProgram(name, application.path))).toBe('ok\n');
});

it('runs with Bluebird as the global Promise', async () => {
  expect(await run(application, process.execPath, 'bluebird.cjs')).toBe(expected);
});
