import { spawn, spawnSync } from 'node:child_process';
import { existsSync, renameSync, writeFileSync } from 'node:fs';
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { hasProgram } from '@streambus-testing/harness';
import { repositoryPath } from '../repository-files.ts';
import { type Started, watchProcess } from '../watch-process.ts';
import type { Strings } from './objects.ts';
import { outputOf } from './output-of.ts';

export interface NetworkOptions {
  /** Apart from loopback, pods have no address of the other family. */
  readonly family: 4 | 6;
  /** The time for which the DNS caches responses, also negative ones. */
  readonly dnsCacheMs: number;
}

/** Duplicate address detection would keep new IPv6 addresses unusable for a while. */
const skipDetection = 'echo 0 | tee /proc/sys/net/ipv6/conf/*/accept_dad > /dev/null';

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
  readonly #options: NetworkOptions;
  readonly #expiries = new Set<NodeJS.Timeout>();
  #lastHost = 1;

  constructor(directory: string, options: NetworkOptions) {
    this.#directory = directory;
    this.#options = options;
    writeFileSync(join(directory, 'dns'), '[]');
    const router = this.#addressOf(1);
    const forward =
      options.family === 4
        ? 'echo 1 > /proc/sys/net/ipv4/ip_forward'
        : `${skipDetection}; echo 1 > /proc/sys/net/ipv6/conf/all/forwarding`;
    const script = `${forward}; ip link set lo up; ip address add ${router} dev lo; exec "$@"`;
    const dns = [repositoryPath('testing/checks/deployment/programs/cluster-dns.ts'), router, join(directory, 'dns')];
    const child = spawn('unshare', ['--net', 'sh', '-ec', script, 'sh', process.execPath, ...dns]);
    this.#router = this.#stack.use(watchProcess(child));
    this.#routerPid = String(child.pid);
  }

  /** Replaces all DNS records, with the worst luck: each earlier response has just been cached. */
  publish(records: readonly (readonly [name: string, ip: string])[]): void {
    const expire = (): void => {
      writeFileSync(join(this.#directory, 'dns.new'), JSON.stringify(records));
      renameSync(join(this.#directory, 'dns.new'), join(this.#directory, 'dns'));
    };
    this.#expiries.add(setTimeout(expire, this.#options.dnsCacheMs));
  }

  /** Requests a URL as a kubelet does, which verifies no certificate. @throws Error unless that succeeds */
  async probe(url: string): Promise<void> {
    await this.#onRouter('curl', '--noproxy', '*', '--insecure', '--fail', '--silent', '--max-time', '5', url);
  }

  /** Every sandbox has a new address, as a recreated pod has. */
  async addSandbox({ search, user, mounts }: SandboxOptions): Promise<Sandbox> {
    const host = ++this.#lastHost;
    const [router, ip] = [this.#addressOf(1), this.#addressOf(host)];
    const [link, root] = [`pod${host}`, join(this.#directory, `root-${host}`)];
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
      ...(this.#options.family === 6 ? [skipDetection] : []),
      `ip link add eth0 type veth peer name ${link} netns ${this.#routerPid}; ip link set lo up; ip link set eth0 up`,
      `ip address add ${ip} dev eth0; ip route add ${router} dev eth0; ip route add default via ${router}`,
      'echo created; exec cat',
    ];
    const stack = this.#stack.use(new AsyncDisposableStack());
    const holder = spawn('unshare', ['--net', '--mount', 'sh', '-ec', script.join('\n')]);
    await stack.use(watchProcess(holder)).line(/^created$/m);
    const connect = `ip link set ${link} up; ip address add ${router} dev ${link}; ip route add ${ip} dev ${link}`;
    await this.#onRouter('sh', '-ec', connect);
    const enter = ['--target', String(holder.pid), '--net', '--mount', 'chroot', `--userspec=${user}`, root];
    const PATH = '/opt/bin:/opt/node:/usr/sbin:/usr/bin:/sbin:/bin';
    return {
      ip,
      start: (command, environment) =>
        stack.use(watchProcess(spawn('nsenter', [...enter, ...command], { env: { ...environment, PATH } }))),
      [Symbol.asyncDispose]: () => stack.disposeAsync(),
    };
  }

  #addressOf(host: number): string {
    return this.#options.family === 4 ? `10.244.0.${host}` : `fd00:10:244:1:1:1:1:${host}`;
  }

  #onRouter(...command: readonly string[]): Promise<string> {
    return outputOf('nsenter', ['--target', this.#routerPid, '--net', ...command]);
  }

  [Symbol.asyncDispose](): Promise<void> {
    for (const timer of this.#expiries) clearTimeout(timer);
    return this.#stack.disposeAsync();
  }
}
