import { spawn, spawnSync } from 'node:child_process';
import { existsSync, renameSync, writeFileSync } from 'node:fs';
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { hasProgram } from '@streambus-testing/harness';
import { repositoryPath } from '../repository-files.ts';
import { type Started, watchProcess } from '../watch-process.ts';
import type { Strings } from './objects.ts';
import { outputOf } from './output-of.ts';

const router = '10.244.0.1';

export const canRunPods = (): boolean =>
  spawnSync('unshare', ['--net', '--mount', 'true']).status === 0 && ['ip', 'curl'].every(hasProgram);

interface SandboxOptions {
  /** The search domains of its resolver. */
  readonly search: string;
  /** `UID:GID`. */
  readonly user: string;
  readonly mounts: readonly { readonly from: string; readonly to: string; readonly readOnly: boolean }[];
}

/** The address and file system of a pod. Disposing of it kills its processes. */
export interface Sandbox extends AsyncDisposable {
  readonly ip: string;
  start(command: readonly string[], environment: Strings): Started;
}

/** Network namespaces around a router with a DNS server. None of them has a route to this machine's network. */
export class PodNetwork implements AsyncDisposable {
  readonly #directory: string;
  readonly #stack = new AsyncDisposableStack();
  readonly #router: Started;
  readonly #routerPid: string;
  #lastHost = 1;

  constructor(directory: string) {
    this.#directory = directory;
    this.publish([]);
    const script = `ip link set lo up; ip address add ${router} dev lo; echo 1 > /proc/sys/net/ipv4/ip_forward; exec "$@"`;
    const dns = [repositoryPath('testing/checks/deployment/programs/cluster-dns.ts'), router, join(directory, 'dns')];
    const child = spawn('unshare', ['--net', 'sh', '-ec', script, 'sh', process.execPath, ...dns]);
    this.#router = this.#stack.use(watchProcess(child));
    this.#routerPid = String(child.pid);
  }

  /** Replaces all DNS records. */
  publish(records: readonly (readonly [name: string, ip: string])[]): void {
    writeFileSync(join(this.#directory, 'dns.new'), JSON.stringify(records));
    renameSync(join(this.#directory, 'dns.new'), join(this.#directory, 'dns'));
  }

  /** Requests a URL as a kubelet does, which verifies no certificate. @throws Error unless that succeeds */
  async probe(url: string): Promise<void> {
    await this.#onRouter('curl', '--noproxy', '*', '--insecure', '--fail', '--silent', '--max-time', '5', url);
  }

  /** Every sandbox has a new address, as a recreated pod has. */
  async addSandbox({ search, user, mounts }: SandboxOptions): Promise<Sandbox> {
    const host = ++this.#lastHost;
    const [ip, link, root] = [`10.244.0.${host}`, `pod${host}`, join(this.#directory, `root-${host}`)];
    const system = ['/usr', '/bin', '/lib', '/lib64'].filter((path) => existsSync(path));
    const all = [
      ...system.map((path) => ({ from: path, to: path, readOnly: true })),
      { from: dirname(process.execPath), to: '/opt/node', readOnly: true },
      { from: repositoryPath(''), to: '/opt/streambus', readOnly: true },
      ...mounts,
    ];
    for (const path of ['/etc', '/dev', '/proc', '/opt/bin', ...all.map(({ to }) => to)]) {
      await mkdir(join(root, path), { recursive: true });
    }
    await symlink('/opt/streambus/apps/broker/bin/streambus.js', join(root, 'opt/bin/streambus'));
    await symlink('/proc/self/fd', join(root, 'dev/fd'));
    await writeFile(join(root, 'dev/null'), '');
    await writeFile(join(root, 'etc/hosts'), '127.0.0.1 localhost\n');
    await writeFile(join(root, 'etc/nsswitch.conf'), 'hosts: files dns\n');
    await writeFile(join(root, 'etc/resolv.conf'), `nameserver ${router}\nsearch ${search}\noptions ndots:5\n`);
    // Before this line, the router's process may still be in this machine's network namespace.
    await this.#router.line(/listening/);
    const script = [
      `mount --bind -o ro '${root}' '${root}'`,
      ...all.map(({ from, to, readOnly }) => `mount --bind -o ${readOnly ? 'ro' : 'rw'} '${from}' '${root}${to}'`),
      `mount --bind /dev/null '${root}/dev/null'; mount -t proc proc '${root}/proc'`,
      `ip link add eth0 type veth peer name ${link} netns ${this.#routerPid}; ip link set lo up; ip link set eth0 up`,
      `ip address add ${ip} peer ${router} dev eth0; ip route add default via ${router}`,
      'echo created; exec cat',
    ];
    const stack = this.#stack.use(new AsyncDisposableStack());
    const holder = spawn('unshare', ['--net', '--mount', 'sh', '-ec', script.join('\n')]);
    await stack.use(watchProcess(holder)).line(/^created$/m);
    await this.#onRouter('sh', '-ec', `ip link set ${link} up; ip address add ${router} peer ${ip} dev ${link}`);
    const enter = ['--target', String(holder.pid), '--net', '--mount', 'chroot', `--userspec=${user}`, root];
    const PATH = '/opt/bin:/opt/node:/usr/sbin:/usr/bin:/sbin:/bin';
    return {
      ip,
      start: (command, environment) =>
        stack.use(watchProcess(spawn('nsenter', [...enter, ...command], { env: { ...environment, PATH } }))),
      [Symbol.asyncDispose]: () => stack.disposeAsync(),
    };
  }

  #onRouter(...command: readonly string[]): Promise<string> {
    return outputOf('nsenter', ['--target', this.#routerPid, '--net', ...command]);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#stack.disposeAsync();
  }
}
