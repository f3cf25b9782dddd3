import { readdirSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { build } from 'rolldown';
import { beforeAll, expect, it } from 'vitest';
import { prepareLibraries, root, runIn } from '../src/index.ts';

const require = createRequire(import.meta.url);
const programs = join(import.meta.dirname, '..', 'programs');
const bundles = ['@streambus/client', '@streambus/kafkajs', '@streambus/outbox'];

beforeAll(() => prepareLibraries(bundles).then(() => {}));

it('every published package is used here, directly or by the embedded broker', () => {
  const { dependencies } = require('../package.json');
  const { devDependencies } = require('streambus/package.json');
  // These two come with raft-node.
  const used = [...Object.keys({ ...dependencies, ...devDependencies }), '@streambus/raft', '@streambus/codec'];
  const published = readdirSync(join(root, 'packages')).map((name) => `@streambus/${name}`);
  expect(used).toEqual(expect.arrayContaining(published));
});

it('no package changes flags, globals, listeners or the temporary directory, or forces a collection', async () => {
  await using temporary = await makeTemporaryDirectory();
  const options = { directory: programs, variables: { TMPDIR: temporary.path } };
  const lines = (await runIn(options, process.execPath, '--trace-gc', 'compare-process.ts')).split('\n');
  expect(lines).toContain('done');
  // Copies of the runtime, and of zod, find each other under these keys, which have no effect on other code.
  const shared = /^changed: globalThis\.(Symbol\(@streambus\/runtime\/programming-errors\)|__zod_)/;
  expect.soft(lines.filter((line) => line.startsWith('changed:') && !shared.test(line))).toEqual([]);
  // V8 traces the collections of all threads, and gives a call of gc() as the reason "testing".
  expect.soft(lines.filter((line) => / testing\b/.test(line))).toEqual([]);
});

/** Jest's jsdom lacks these. Only the bundles can do without them. */
const textCodecs =
  "Object.assign(globalThis, { TextEncoder: require('util').TextEncoder, TextDecoder: require('util').TextDecoder });";

it.each([
  ['use-bundles', ''],
  ['use-libraries', textCodecs],
])("%s runs in Jest's jsdom, where Node's buffers, errors and promises are of another realm", async (name, setup) => {
  await using project = await makeTemporaryDirectory();
  // Jest loads only CommonJS without experimental flags, so the libraries are converted, as an application's transform does.
  const external = [...bundles, 'streambus', 'streambus/testing'];
  await build({
    input: join(programs, `${name}.ts`),
    platform: 'node',
    external: [...external, 'koffi', 'lz4-napi', 'snappy'],
    transform: { target: 'node22' },
    logLevel: 'silent',
    output: { file: join(project.path, 'uses.js'), format: 'cjs', codeSplitting: false, dynamicImportInCjs: false },
  });
  const config = {
    rootDir: project.path,
    cacheDirectory: join(project.path, 'cache'),
    testEnvironment: require.resolve('jest-environment-jsdom'),
    moduleNameMapper: Object.fromEntries(external.map((id) => [`^${id}$`, publishedFile(id)])),
    transform: {},
    testTimeout: 120_000,
  };
  const test = `${setup}\nfor (const [name, use] of Object.entries(require('./uses.js').uses)) test(name, use);`;
  await writeFile(join(project.path, 'uses.test.js'), test);
  const args = [
    require.resolve('jest/bin/jest'),
    '--watchman=false',
    '--forceExit',
    '--config',
    JSON.stringify(config),
  ];
  expect(await runIn({ directory: project.path }, process.execPath, ...args)).toMatch(/Tests: +(\d+) passed, \1 total/);
});

/** This process would resolve a package to its sources. */
function publishedFile(id: string): string {
  const [, name = '', subpath = ''] = /^((?:@streambus\/)?[^/]+)(.*)/.exec(id) ?? [];
  const manifest = require.resolve(`${name}/package.json`);
  return join(manifest, '..', require(manifest).publishConfig.exports[`.${subpath}`].default);
}
