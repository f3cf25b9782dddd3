import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { vi } from 'vitest';
import { runIn } from './npm.ts';

const systemd = '/usr/lib/systemd/systemd';
const cgroups = ['/sys/fs/cgroup', '/sys/fs/cgroup/unified'].find((path) => existsSync(`${path}/cgroup.controllers`));
const polling = { timeout: 30_000, interval: 200 };

export const hasSystemd: boolean = existsSync(systemd) && cgroups !== undefined;

/** A machine with real systemd as its first process. Disposing of it kills all its processes at once. */
export interface SystemdHost extends AsyncDisposable {
  /** Its root directory, as seen from outside. */
  readonly root: string;
  /** Runs a script as root, in /root and with a private umask. @throws Error with the output if it fails */
  run(script: string): Promise<string>;
}

interface HostOptions {
  /** A new directory. */
  readonly root: string;
  /** The name of a network namespace. */
  readonly network: string;
  /** Mounted at /usr/local. Its `bin/node` must exist, and is covered by the running Node. */
  readonly prefix: string;
  /** Mounted at /mnt/backup. */
  readonly share: string;
  /** Further lines of /etc/hosts. */
  readonly hosts: string;
}

/**
 * Of the real machine, systemd gets /usr without its units, /sys and /proc/sys, all read-only, and a few harmless
 * devices. So it starts only what a test installs, and users and files stay in the host's directory.
 */
const boot = `
read -r pid rest < /proc/self/stat
mount --bind "$1" "$1"; cd "$1"
mkdir -p usr proc sys dev run tmp root home old mnt/backup var/lib var/log var/tmp
for name in bin sbin lib lib64; do ln -s "usr/$name" "$name"; done
mount --bind -o ro /usr usr
mount --bind -o ro "$2" usr/local
mount --bind -o ro "$4" usr/local/bin/node
mount --bind "$3" mnt/backup
for path in dev run usr/lib/systemd/system usr/lib/systemd/system-*generators; do mount -t tmpfs -o mode=755 none "$path"; done
for name in null zero full random urandom; do cp -a "/dev/$name" dev; done
mkdir dev/pts; mount -t devpts -o newinstance none dev/pts; ln -s pts/ptmx dev/ptmx
mount -t proc none proc; mount --bind -o ro proc/sys proc/sys
mount -t sysfs -o ro none sys; mount -t cgroup2 none sys/fs/cgroup
pivot_root . old; umount -l /old; mount --make-rshared /
echo "$pid"
exec setpriv --bounding-set -sys_time,-sys_module,-sys_boot,-sys_rawio env -i container=test ${systemd} --unit=multi-user.target`;

const files = {
  passwd: 'root:x:0:0::/root:/bin/sh\n',
  group: 'root:x:0:\n',
  'login.defs': '',
  'machine-id': '',
  'nsswitch.conf': 'passwd: files\ngroup: files\nhosts: files\n',
  ...Object.fromEntries(
    ['sysinit', 'basic', 'multi-user'].map((name) => [`systemd/system/${name}.target`, '[Unit]\n']),
  ),
  // There is no journal.
  'systemd/system/service.d/log.conf': '[Service]\nStandardOutput=append:/var/log/services\n',
};

/** Boots a host in namespaces of its own, and in a new cgroup below that of this process. Needs root. */
export async function bootHost({ root, network, prefix, share, hosts }: HostOptions): Promise<SystemdHost> {
  await using stack = new AsyncDisposableStack();
  for (const [name, content] of Object.entries({ ...files, hosts: `127.0.0.1 localhost\n${hosts}` })) {
    mkdirSync(dirname(join(root, 'etc', name)), { recursive: true });
    writeFileSync(join(root, 'etc', name), content);
  }
  const own = /^0::(.*)/m.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1];
  if (cgroups === undefined || own === undefined) throw new Error('this machine has no cgroup v2');
  const cgroup = join(cgroups, own, `streambus-test-${randomUUID()}`);
  mkdirSync(cgroup);
  stack.defer(() => removeCgroup(cgroup));

  const namespaces = ['--pid', '--mount', '--uts', '--ipc', '--cgroup'];
  const command = [
    ...['setpriv', '--pdeathsig', 'KILL', 'nsenter', `--net=/run/netns/${network}`],
    ...['unshare', ...namespaces, '--propagation', 'private', '--kill-child'],
    ...['sh', '-ec', boot, 'boot', root, prefix, share, process.execPath],
  ];
  const child = spawn('sh', ['-ec', 'echo $$ > "$0/cgroup.procs"; exec "$@"', cgroup, ...command], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(child, 'exit');
  stack.defer(async () => {
    child.kill('SIGKILL');
    await ended;
    await vi.waitUntil(() => readFileSync(join(cgroup, 'cgroup.events'), 'utf8').includes('populated 0'), polling);
  });
  const [pid] = await Promise.race([
    once(child.stdout, 'data'),
    ended.then(() => Promise.reject(new Error('the host did not boot'))),
  ]);
  const run = async (script: string): Promise<string> => {
    // The process id may belong to another process by now.
    if (child.exitCode !== null || child.signalCode !== null) throw new Error('the host is down');
    const shell = [
      'env',
      '-i',
      'PATH=/usr/local/bin:/usr/sbin:/usr/bin',
      'HOME=/root',
      'sh',
      '-ec',
      `cd; umask 077; ${script}`,
    ];
    return runIn({ directory: root }, 'nsenter', '--target', String(pid).trim(), '--net', ...namespaces, ...shell);
  };
  await vi.waitFor(() => run('systemctl is-active multi-user.target'), polling);
  const resources = stack.move();
  return { root, run, [Symbol.asyncDispose]: () => resources.disposeAsync() };
}

function removeCgroup(path: string): void {
  for (const entry of readdirSync(path, { withFileTypes: true }))
    if (entry.isDirectory()) removeCgroup(join(path, entry.name));
  rmdirSync(path);
}
