import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { makeTestDirectory } from './temporary-directory.ts';

const root = join(import.meta.dirname, '../../../..');
const biome = join(root, 'node_modules/@biomejs/biome/bin/biome');

/** Lints the files with the repository's configuration, and returns the paths of those that violate a ban. */
function refused(files: readonly (readonly [path: string, text: string])[]): string[] {
  const cwd = makeTestDirectory();
  for (const file of ['.gitignore', 'biome.json', 'testing/checks/house/bans.jsonc', 'testing/checks/house/bans.grit'])
    cpSync(join(root, file), join(cwd, file));
  for (const [path, text] of files) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  const { stdout } = spawnSync(process.execPath, [biome, 'lint', '--reporter=github'], { cwd, encoding: 'utf8' });
  const found = stdout.replaceAll('\\', '/').match(/(Restricted\w+|plugin|\/unused),file=[^,]+/g) ?? [];
  return files.map(([path]) => path).filter((path) => found.some((line) => line.endsWith(path)));
}

const modules = ['fs', 'fs/promises', 'net', 'tls', 'dgram', 'timers', 'timers/promises'];
const globals = `Date Date.now Date['now'] performance.now performance.timeOrigin process.hrtime process.uptime
  process.nextTick setTimeout setInterval setImmediate AbortSignal.timeout Math.random crypto.randomUUID
  crypto.getRandomValues console.log`.split(/\s+/);
const exception = '// biome-ignore lint/style/noRestrictedGlobals: planted\n';

const banned = [
  ...modules.map((name) => `import * as it from 'node:${name}';`),
  ...globals.flatMap((name) => [`${name}(1);`, `globalThis.${name}(1);`]),
  "import { performance } from 'node:perf_hooks';",
  "import { randomUUID } from 'node:crypto';",
  "import { getRandomValues } from 'node:crypto';",
  "import { setFlagsFromString } from 'node:v8';",
  "import { createProtocolClient } from '@streambus/kafka';",
  "import('node:fs');",
  "export { readFile } from 'node:fs/promises';",
  "import { defer } from '@streambus/runtime';",
  ...['abort()', 'resolve(1)', 'reject(e)'].map((end) => `const timer = clock.setTimer(1, () => late.${end});`),
  'is.string[0](1);',
  'new Date();',
  'Date();',
  '[] instanceof Uint8Array;',
  'const timer = setTimeout;',
  'function f(now = Date.now) {}',
  'const o = { setTimeout };',
  `${exception}unneeded();`,
];

const allowed = [
  'new Date(5).toISOString(); Date.UTC(2025);',
  'const o = { setTimeout() {} }; o.setTimeout();',
  "// Date.now\nconst s = 'Math.random()';",
  'interface I { console: Date }',
  "import { createHash } from 'node:crypto';",
  `${exception}setTimeout();`,
];

it('Biome refuses each banned API, and nothing that only resembles one', () => {
  const files = new Map([...banned, ...allowed].map((text, index) => [`packages/log/src/${index}.ts`, text]));
  expect(refused([...files]).map((path) => files.get(path))).toEqual(banned);
});

it.each(['Date.now();', 'new Date();'])('%s is banned in all product code, except in the Node adapters', (text) => {
  const product = ['apps/a', 'examples/a', 'internal/tools/a', 'packages/runtime'].map((path) => `${path}/src/a/b.ts`);
  const others = ['packages/runtime/src/node/a.ts', 'packages/log/src/a.test.ts', 'packages/log/test/a.ts'];
  expect(refused([...product, ...others].map((path) => [path, text]))).toEqual(product);
});
