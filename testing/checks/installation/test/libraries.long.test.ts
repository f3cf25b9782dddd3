import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeTemporaryDirectory, type TemporaryDirectory } from '@streambus-testing/harness';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { install, packLibraries, root, runIn } from '../src/index.ts';

const libraries = readdirSync(join(root, 'packages')).map((name) => join(root, 'packages', name));
const manifests = libraries.map((path) => JSON.parse(readFileSync(join(path, 'package.json'), 'utf8')));
const names = manifests.map((manifest) => manifest.name);

let temporary: TemporaryDirectory;
/** A user's project, in which the packed files are installed, and `@streambus/runtime` a second time under another name. */
let directory: string;

beforeAll(async () => {
  temporary = await makeTemporaryDirectory();
  directory = temporary.path;
  const files = await packLibraries(directory, names);
  expect(files).toHaveLength(names.length);
  const runtime = files.find((file) => file.includes('streambus-runtime-'));
  await install(directory, ...files, `second-runtime@file:${runtime}`, 'typescript@5', '@types/node@26');
});

afterAll(() => temporary?.[Symbol.asyncDispose]());

it('npm installs the packed library packages into an empty directory, and each can be imported', async () => {
  const imports = names.map((name) => `Object.keys(await import('${name}')).length > 0`);
  const output = await runIn(
    { directory },
    process.execPath,
    '--input-type=module',
    '-e',
    `console.log(${imports.join(' && ')})`,
  );
  expect(output).toBe('true\n');
});

it.each([
  ['transport', 15],
  ['raft-node', 30],
])('an import of %s loads at most %d files, and none of an embedded package', async (name, maxFiles) => {
  const program = `
    import { registerHooks } from 'node:module';
    registerHooks({ load: (url, context, next) => (url.startsWith('file:') && console.log(url), next(url, context)) });
    await import('@streambus/${name}');`;
  const output = await runIn({ directory }, process.execPath, '--input-type=module', '-e', program);
  expect(output).toContain(`/@streambus/${name}/dist/index.js`);
  expect(output).not.toMatch(/node_modules\/(zod|protobufjs|@streambus\/codec)\//);
  expect(output.trim().split('\n').length).toBeLessThanOrEqual(maxFiles);
});

it('no library installs koffi', () => {
  expect(existsSync(join(directory, 'node_modules', 'koffi'))).toBe(false);
});

it('TypeScript 5 compiles imports of every entry to CommonJS, and Node runs them', async () => {
  const entries = manifests.flatMap(({ name, publishConfig }) =>
    Object.keys(publishConfig.exports).map((entry) => name + entry.slice(1)),
  );
  const imports = entries.map((entry, index) => `import * as entry${index} from '${entry}';\n`);
  const counts = entries.map((_, index) => `Object.keys(entry${index}).length`);
  await writeFile(join(directory, 'commonjs.ts'), `${imports.join('')}console.log(Math.min(${counts}) > 0);`);
  const flags = ['--module', 'commonjs', '--target', 'es2022', '--strict', '--skipLibCheck', '--resolveJsonModule'];
  await runIn({ directory }, process.execPath, 'node_modules/typescript/bin/tsc', ...flags, 'commonjs.ts');
  expect(await runIn({ directory }, process.execPath, 'commonjs.js')).toBe('true\n');
});

it('npm pack adds the license to every package', async () => {
  const packages = [...libraries, join(root, 'apps', 'broker')];
  // An earlier run has left its copies.
  for (const path of packages) await rm(join(path, 'LICENSE'), { force: true });
  const output = await runIn({ directory: root }, 'npm', 'pack', '--dry-run', '--loglevel=notice', ...packages);
  expect(output.match(/^npm notice [\d.]+ ?kB LICENSE$/gm)).toHaveLength(packages.length);
});

/** What a package does about an error depends on its class and code: a missing index is made again, a locked directory is refused. */
const withSecondCopy = `
import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { checksummedFrames, encodeChecksummedFrame, LogError, openLog } from '@streambus/log';
import { createRaftNode } from '@streambus/raft-node';
import { DiskError } from '@streambus/runtime';
import * as second from 'second-runtime';
import { createNodeDisk, nodeClock, nodeRandom } from 'second-runtime/node';

assert.notEqual(second.DiskError, DiskError, 'npm installed one copy');
const directory = mkdtempSync('two-copies-');
const disk = createNodeDisk();
const removeIndexes = (of: string): void => {
  for (const file of readdirSync(of)) if (file.endsWith('index')) rmSync(\`\${of}/\${file}\`);
};

const open = () => openLog({ folder: \`\${directory}/log\`, format: checksummedFrames, sync: { kind: 'acked' } }, { disk, clock: nodeClock });
const { log } = await open();
log.append(encodeChecksummedFrame({ firstOffset: 0, payload: [new Uint8Array(50)] }));
await log.whenDurable(1);
await assert.rejects(open, (error) => error instanceof LogError && error.code === 'LOG_LOCKED');
await log.close();
removeIndexes(\`\${directory}/log\`);
const again = await open();
assert.equal(again.log.endOffset, 1);
await again.log.close();

const stateMachine = { apply: ({ data }: { data: Uint8Array }) => data, snapshot: () => new Uint8Array(), restore() {} };
for (const round of [1, 2]) {
  const node = createRaftNode(
    { clusterId: 'copies', nodeId: 1, storage: { folder: \`\${directory}/raft\` } },
    { disk, clock: nodeClock, random: nodeRandom, stateMachine },
  );
  await node.start();
  await node.readBarrier();
  assert.deepEqual(await node.propose(Uint8Array.of(round)), Uint8Array.of(round));
  await node.stop();
  for (const name of readdirSync(\`\${directory}/raft\`)) if (name === 'log') removeIndexes(\`\${directory}/raft/log\`);
}
rmSync(directory, { recursive: true });
`;

it('a log and a Raft node recover when their disk comes from a second copy of the runtime', async () => {
  await writeFile(join(directory, 'second-copy.mts'), withSecondCopy);
  await runIn({ directory }, process.execPath, 'second-copy.mts');
});
