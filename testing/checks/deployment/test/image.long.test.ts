import { cp, mkdir, realpath, rename, symlink, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { hasProgram, makeTemporaryDirectory } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { outputOf } from '../src/kubernetes/output-of.ts';
import { canRunPods } from '../src/kubernetes/pod-network.ts';
import { readRepositoryFile, repositoryPath } from '../src/repository-files.ts';

const shell = async (script: string, ...parameters: readonly string[]) =>
  (await outputOf('sh', ['-ec', script, 'sh', ...parameters], { timeoutMs: 300_000 })).trim();

/** Writes what the Dockerfile needs of Node's image, from this machine's programs, so that no image registry is needed. */
async function writeBase(root: string): Promise<void> {
  const programs = ['/bin/sh', '/bin/sleep', '/usr/bin/env', '/usr/bin/id', '/usr/bin/install'];
  const libraries = new Set((await outputOf('ldd', [process.execPath, ...programs])).match(/\/\S+(?= \(0x)/g));
  for (const path of [...programs, ...libraries]) await cp(await realpath(path), join(root, path));
  // The image has no ld.so.cache, by which this machine may find a library in another directory.
  for (const path of libraries) await cp(await realpath(path), join(root, 'usr/lib', basename(path)));
  await cp(process.execPath, join(root, 'usr/local/bin/node'));
  const npm = join(await realpath(await shell('command -v npm')), '../..');
  await cp(npm, join(root, 'usr/local/lib/node_modules/npm'), { recursive: true, dereference: true });
  await symlink('../lib/node_modules/npm/bin/npm-cli.js', join(root, 'usr/local/bin/npm'));
  await shell('mkdir -p "$1/etc" "$1/var/lib"; mkdir -m 1777 "$1/tmp"', root);
  await writeFile(join(root, 'etc/passwd'), 'root:x:0:0::/root:/bin/sh\nnode:x:1000:1000::/home/node:/bin/sh\n');
  await writeFile(join(root, 'etc/group'), 'root:x:0:\nnode:x:1000:\n');
}

it.skipIf(!canRunPods() || !hasProgram('buildah'))(
  'the image builds, and its broker stores a record as user 1000 (needs root, ip, curl and buildah)',
  { timeout: 600_000 },
  async () => {
    await using temporary = await makeTemporaryDirectory();
    const at = (name: string) => join(temporary.path, name);
    // Buildah gets its own storage and no network, and leaves no mount or process behind.
    const buildah = (...parameters: readonly string[]) =>
      shell(
        `exec unshare --net --pid --mount-proc --kill-child sh -ec 'ip link set lo up; mount -t tmpfs none /var/lib; buildah "$@"' sh "$@"`,
        ...['--root', at('storage'), '--runroot', at('run'), '--storage-driver', 'vfs', ...parameters],
      );
    await cp(repositoryPath('deploy/container'), at('context'), { recursive: true });
    const packed = await shell(
      'cd "$1"; npm pack --ignore-scripts --silent "$2"',
      temporary.path,
      repositoryPath('apps/broker'),
    );
    await rename(at(packed), at('context/streambus.tgz'));

    const base = await buildah('from', 'scratch');
    const root = await buildah('mount', base);
    await writeBase(root);
    // The build takes the package's dependencies from this cache.
    await mkdir(at('prefix'));
    const cache = ['--prefix', at('prefix'), '--cache', join(root, 'root/.npm'), at('context/streambus.tgz')];
    await shell('npm install --global --ignore-scripts --no-audit --no-fund "$@"', ...cache);
    await writeFile(join(root, 'root/.npmrc'), `offline=true\nregistry=${await shell('npm config get registry')}\n`);
    await buildah('config', '--env', 'PATH=/usr/local/bin:/usr/bin:/bin', base);
    const [, from = ''] = /^FROM (\S+)/m.exec(readRepositoryFile('deploy/container/Dockerfile')) ?? [];
    await buildah('commit', '--rm', base, `docker.io/library/${from}`);

    await buildah('build', '--isolation', 'chroot', '--pull-never', '--tag', 'streambus', at('context'));
    const script = `streambus start --data-dir /var/lib/streambus >&2 &
      until streambus topics create orders --if-not-exists >&2; do kill -0 $!; sleep 1; done
      id -u | streambus produce orders >&2
      streambus consume orders --from-beginning --max-messages 1
      kill $!; wait $!`;
    const container = await buildah('from', '--pull-never', 'streambus');
    expect(await buildah('run', '--isolation', 'chroot', container, 'sh', '-ec', script)).toBe('1000');
  },
);
