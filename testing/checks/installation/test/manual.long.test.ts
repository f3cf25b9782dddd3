import { spawnSync } from 'node:child_process';
import { globSync, readdirSync, readFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { hasProgram, makeTemporaryDirectory, stepsOf, type TemporaryDirectory } from '@streambus-testing/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { publishAll, root, runIn, scriptOf, startLocalRegistry } from '../src/index.ts';
import { common, otherHosts, plans } from './manual-plans.ts';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const manual = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' }).filter(
  (name) => name.endsWith('.md') && !name.startsWith('internals/'),
);
const libraries = readdirSync(join(root, 'packages'));
/** `npm run verify` runs only complete programs; excerpts are `js` blocks. */
const withExcerpts = libraries
  .map((name) => `packages/${name}/README.md`)
  .filter((path) => stepsOf(read(path)).some(({ language }) => language === 'js'));
const pages = ['README.md', 'apps/broker/README.md', ...withExcerpts, ...manual.map((name) => `docs/${name}`)]
  .map((path) => ({ path, steps: stepsOf(read(path)) }))
  .filter(({ steps }) => steps.length > 0);

const otherPackages = [
  ...['kafkajs@2', '@platformatic/kafka@2', 'zod@4', '@opentelemetry/api@1', 'bullmq@6', 'ioredis@6'],
  ...['@nestjs/common@12', '@nestjs/core@12', '@nestjs/platform-express@12', 'typescript@5', '@types/node@26'],
];

/** A page gets its own ports and /etc/hosts, reaches no network, and leaves no process behind. */
const namespaces = ['--map-root-user', '--net', '--mount', '--pid', '--mount-proc', '--kill-child'];
const canRun =
  spawnSync('unshare', [...namespaces, 'true']).status === 0 &&
  ['ip', 'curl', 'jq', 'kcat', 'git', 'redis-server'].every(hasProgram);

let project: TemporaryDirectory;

beforeAll(async () => {
  project = await makeTemporaryDirectory();
  const directory = project.path;
  await using registry = await startLocalRegistry(directory);
  await publishAll(registry);
  const scoped = libraries.map((name) => `@streambus/${name}`);
  expect(registry.published().toSorted()).toEqual([...scoped, 'streambus'].toSorted());
  await writeFile(join(directory, 'package.json'), '{ "name": "user", "private": true, "type": "module" }');
  const names = [...registry.published(), ...otherPackages];
  await runIn({ directory, variables: registry.variables }, 'npm', 'install', '--no-audit', '--no-fund', ...names);
}, 900_000);

afterAll(() => project?.[Symbol.asyncDispose]());

it('every treatment matches an example', () => {
  const unused = Object.entries(plans).flatMap(([path, { steps = {} }]) => {
    const examples = stepsOf(read(path));
    return Object.keys(steps).filter((key) => !examples.some(({ text }) => text.includes(key)));
  });
  expect(unused).toEqual([]);
});

describe.skipIf(!canRun)(
  'with the packages of a local registry (needs user namespaces, ip, curl, jq, kcat, git and redis-server)',
  () => {
    it.for(pages)('the examples of $path run in order, in an empty directory', async ({ path, steps }) => {
      const outer = join(project.path, path.replaceAll('/', '-'));
      const directory = join(outer, basename(path, '.md'));
      await mkdir(directory, { recursive: true });
      await writeFile(join(outer, 'hosts'), `127.0.0.1 localhost\n127.0.0.2 ${otherHosts.join(' ')}\n`);
      const prelude = `mount --bind ../hosts /etc/hosts; PATH='${join(project.path, 'node_modules/.bin')}':$PATH`;
      await writeFile(
        join(outer, 'page.sh'),
        `${prelude}\n${scriptOf(steps, plans[path] ?? {}, common)}\necho; echo the end`,
      );
      const output = await runIn({ directory }, 'unshare', ...namespaces, 'bash', '../page.sh');
      expect(output).toMatch(/^the end$/m);
      const served = globSync(join(outer, '**/serve-*.log')).map((log) => readFileSync(log, 'utf8'));
      const warnings = [output, ...served].flatMap((text) => text.match(/^.*(\bSB_[A-Z]|StreamBusWarning).*$/gm) ?? []);
      expect(warnings).toEqual([]);
    });
  },
);
