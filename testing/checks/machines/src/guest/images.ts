/** Makes the disks of a guest, without mounting anything on the host. */
import { copyFile, mkdir, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { stripTypeScriptTypes } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { runOrThrow } from '@streambus-testing/harness';
import { cachedForGuests, fetchDebian } from './debian.ts';

export interface GuestDisk {
  readonly fileSystem: 'ext4' | 'xfs';
  /** XFS needs at least 300. */
  readonly sizeMiB: number;
  readonly mountPoint: string;
  readonly mountOptions?: string;
}

export interface System {
  readonly kernel: string;
  /** Shared by all guests, so each writes to an overlay. */
  readonly rootImage: string;
}

const units = '/etc/systemd/system';
/** On the second disk, so that the image of the system depends on nothing in this repository but this file. */
const guestDirectory = '/usr/local/libexec/guest';

/** Does what the guest's two units do, without systemd. */
export const bareInit: string = [
  'export HOME=/root PATH=/usr/local/bin:/usr/sbin:/usr/bin',
  'mount -t proc proc /proc',
  'mount -t sysfs sysfs /sys',
  'mountpoint -q /dev || mount -t devtmpfs devtmpfs /dev',
  'mount -t tmpfs tmpfs /run',
  'ip link set lo up',
  'mount /dev/nvme0n2 /usr/local',
  `. ${guestDirectory}/setup.sh`,
  'cd',
  `exec node ${guestDirectory}/agent.mjs`,
].join('; ');

const systemFiles = {
  '/etc/hostname': 'guest\n',
  '/etc/hosts': '127.0.0.1 localhost guest\n',
  '/etc/resolv.conf': '',
  '/etc/machine-id': `${'1'.repeat(32)}\n`,
  // It does the work of udev and fstab. Under emulation, udev takes longer than the rest of a boot.
  [`${units}/guest-setup.service`]: `[Unit]
DefaultDependencies=no
Before=local-fs.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=sh -ec 'mount /dev/nvme0n2 /usr/local; . ${guestDirectory}/setup.sh'
StandardOutput=journal+console
`,
  [`${units}/guest-agent.service`]: `[Service]
ExecStart=/usr/bin/node ${guestDirectory}/agent.mjs
WorkingDirectory=/root
Environment=HOME=/root
StandardOutput=journal+console
`,
};

const systemLinks = {
  [`${units}/sysinit.target.wants/guest-setup.service`]: '../guest-setup.service',
  [`${units}/multi-user.target.wants/guest-agent.service`]: '../guest-agent.service',
  ...Object.fromEntries(
    [
      'getty.target',
      'timers.target',
      'nfs-client.target',
      'nfs-server.service',
      'nfs-blkmap.service',
      'rpcbind.service',
      'rpcbind.socket',
      'e2scrub_reap.service',
      'dev-hugepages.mount',
      'sys-kernel-debug.mount',
      'sys-kernel-tracing.mount',
      'sys-kernel-config.mount',
      'sys-fs-fuse-connections.mount',
      'systemd-update-utmp.service',
      'systemd-update-utmp-runlevel.service',
    ].map((unit) => [`${units}/${unit}`, '/dev/null']),
  ),
};

/** Debian with the running Node, built once per machine. @throws MissingError */
export async function buildSystem(): Promise<System> {
  const archive = await fetchDebian();
  const inputs = [basename(dirname(archive)), process.version, JSON.stringify([systemFiles, systemLinks])];
  const directory = await cachedForGuests('guest-system', inputs, async (target) => {
    const root = join(target, 'root');
    await mkdir(root);
    await runOrThrow('tar', '--numeric-owner', '--exclude=./dev/*', '-xf', archive, '-C', root);
    await copyFile(process.execPath, join(root, 'usr/bin/node'));
    for (const [path, content] of Object.entries(systemFiles)) {
      // An absolute link would lead to a file of the host.
      await rm(join(root, path), { force: true });
      await writeFile(join(root, path), content);
    }
    for (const [path, to] of Object.entries(systemLinks)) await symlink(to, join(root, path));
    const kernel = (await readdir(join(root, 'boot'))).find((name) => name.startsWith('vmlinuz-'));
    await copyFile(join(root, `boot/${kernel}`), join(target, 'vmlinuz'));
    await makeImage(join(target, 'root.img'), 'ext4', 4096, '-d', root);
    await rm(root, { recursive: true });
  });
  return { kernel: join(directory, 'vmlinuz'), rootImage: join(directory, 'root.img') };
}

/**
 * Makes the image of /usr/local, with the agent.
 *
 * @param setup - shell commands for each boot, which run before the services
 */
export async function makeLocalImage(image: string, prefix: string | undefined, setup: string): Promise<void> {
  const files = `${image}.files`;
  const own = join(files, guestDirectory.replace('/usr/local', ''));
  await mkdir(own, { recursive: true });
  if (prefix !== undefined) await runOrThrow('cp', '-a', `${prefix}/.`, files);
  const agent = await readFile(new URL('../../programs/guest-agent.ts', import.meta.url), 'utf8');
  await writeFile(join(own, 'agent.mjs'), stripTypeScriptTypes(agent));
  await writeFile(join(own, 'setup.sh'), setup);
  await runOrThrow('chmod', '-R', 'a+rX', files);
  await makeImage(image, 'ext4', 1024, '-d', files);
  await rm(files, { recursive: true });
}

export async function makeImage(
  image: string,
  fileSystem: GuestDisk['fileSystem'],
  sizeMiB: number,
  ...options: readonly string[]
): Promise<void> {
  await runOrThrow('truncate', '-s', `${sizeMiB}M`, image);
  // The manual recommends ext4 without reserved blocks.
  const layout = fileSystem === 'ext4' ? ['-b', '4096', '-m', '0', '-E', 'lazy_itable_init=0'] : [];
  await runOrThrow(`mkfs.${fileSystem}`, '-q', ...layout, ...options, image);
}

export async function makeOverlay(overlay: string, image: string): Promise<void> {
  await runOrThrow('qemu-img', 'create', '-f', 'qcow2', '-F', 'raw', '-b', image, overlay);
}
