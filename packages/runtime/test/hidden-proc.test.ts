import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const hide = 'mount -t tmpfs none /proc/sys';
const canHide = spawnSync('unshare', ['--mount', 'sh', '-c', hide]).status === 0;

it.skipIf(!canHide)('has no boot id where a container hides /proc/sys (needs unshare and root)', () => {
  const adapter = fileURLToPath(new URL('../src/node/index.ts', import.meta.url));
  const script = `
    import { createNodeDisk } from ${JSON.stringify(adapter)};
    console.log(await createNodeDisk().bootId());`;
  const run = spawnSync(
    'unshare',
    [
      '--mount',
      'sh',
      '-c',
      `${hide} && exec "$@"`,
      'sh',
      process.execPath,
      '--input-type=module-typescript',
      '-e',
      script,
    ],
    { encoding: 'utf8' },
  );
  expect(run).toMatchObject({ status: 0, stdout: 'undefined\n' });
});
