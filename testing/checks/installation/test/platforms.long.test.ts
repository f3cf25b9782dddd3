import { makeTemporaryDirectory, type TemporaryDirectory } from '@streambus-testing/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  brokerPrograms,
  copyProgram,
  hasWine,
  install,
  packBroker,
  packLibraries,
  runIn,
  startWine,
  type Wine,
  windowsNode,
} from '../src/index.ts';

const libraries = ['client', 'codec', 'log', 'metadata', 'raft', 'raft-node', 'runtime', 'transport'];
const programs = [...brokerPrograms, 'storage'];
const isLinux = process.platform === 'linux';

let project: TemporaryDirectory;

beforeAll(async () => {
  project = await makeTemporaryDirectory();
  await packBroker(project.path);
  const packed = await packLibraries(
    project.path,
    libraries.map((name) => `@streambus/${name}`),
  );
  // Linux gets the native libraries of Windows, which it cannot load.
  const flags = isLinux ? ['--os=win32', '--cpu=x64', '--force', '--ignore-scripts'] : [];
  await install(project.path, ...flags, ...packed, ...(isLinux && hasWine ? [windowsNode] : []));
}, 600_000);

afterAll(() => project?.[Symbol.asyncDispose]());

describe(isLinux ? 'without native libraries' : `on ${process.platform}`, () => {
  // Other tests cover clusters and commands on Linux.
  it.each(isLinux ? ['brokers', 'storage'] : programs)('%s', async (name) => {
    const file = await copyProgram(name, project.path);
    expect(await runIn({ directory: project.path }, process.execPath, '--no-warnings', file)).toBe('ok\n');
  });
});

describe.skipIf(!isLinux || !hasWine)('in Node for Windows (needs Wine on Linux, x64)', () => {
  let wine: Wine;

  beforeAll(async () => {
    wine = await startWine(project.path);
    expect(await wine.node('--print', 'process.platform')).toBe('win32\n');
  });

  afterAll(() => wine?.[Symbol.asyncDispose]());

  it.each(programs)('%s', async (name) => {
    expect(await wine.node(await copyProgram(name, project.path))).toBe('ok\n');
  });
});
