/** For the tests of this directory. */
import { PassThrough } from 'node:stream';
import type { CliContext } from '@streambus/cli';
import { nodeClock as clock } from '@streambus/runtime/node';
import { createMemoryDisk, createMemoryNetwork, type MemoryDisk } from '@streambus/runtime/testing';
import type { InstallContext } from './installation.ts';
import type { Machine, PathFacts } from './machine.ts';

type FakeContext = InstallContext & Pick<CliContext, 'environment' | 'stdin'>;

const dns: Readonly<Record<string, string>> = { 'one.test': '10.0.0.1', 'six.test': 'fd00::6' };

/** A machine in memory, which is also the operator's computer. It imitates the programs that an installation runs. */
export class FakeMachine implements Machine {
  isLinux = true;
  isRoot = true;
  nodePath = '/usr/bin/node';
  script = '/usr/lib/streambus.js';
  addresses: string[] = ['127.0.0.1', '10.0.0.1'];
  environment: Record<string, string> = {};
  isActive = false;
  needsReload = false;
  mounts: string[] = ['/'];
  fails: (line: string) => boolean = () => false;
  readonly disk: MemoryDisk = createMemoryDisk();
  /** Every port is free, and every connection succeeds. */
  readonly network: Machine['network'] = {
    listen: (address, accept) => createMemoryNetwork({ clock }).listen(address, accept),
    async connect(address, options) {
      const network = createMemoryNetwork({ clock });
      await network.listen(address, () => {});
      return network.connect(address, options);
    },
  };
  readonly stdout: PassThrough = new PassThrough({ encoding: 'utf8', highWaterMark: 1 << 20 });
  readonly facts: Map<string, Partial<PathFacts>> = new Map<string, Partial<PathFacts>>();
  readonly ids: Map<string, number> = new Map([['passwd 0', 0]]);
  /** The programs that changed something, or ran as the broker. */
  readonly changes: string[] = [];

  readonly resolve: Machine['resolve'] = async (host) => {
    const address = /^[\d.]+$|:/.test(host) ? host : dns[host];
    if (address === undefined) throw new Error('ENOTFOUND');
    return [address];
  };

  async inspect(path: string): Promise<PathFacts | undefined> {
    return (await this.disk.stat(path)) && { uid: 0, gid: 0, mode: 0o755, realPath: path, ...this.facts.get(path) };
  }

  async mountPoints(): Promise<readonly string[]> {
    return this.mounts;
  }

  async run(command: readonly string[], { uid = 0 }: { readonly uid?: number } = {}): ReturnType<Machine['run']> {
    const line = `${uid}: ${command.join(' ')}`;
    const [program, first = ''] = command;
    const path = command.at(-1)?.replace('.installing', '') ?? '';
    const result = (isOk: boolean, output = '') => ({ isOk, output });
    const set = (facts: Partial<PathFacts>) => this.facts.set(path, { ...this.facts.get(path), ...facts });
    if (program === 'getent') return result(this.ids.has(`${first} ${path}`), `::${this.ids.get(`${first} ${path}`)}`);
    if (this.fails(line)) return result(false, 'it failed');
    if (first === 'is-active') return result(this.isActive);
    if (first === 'show')
      return result(true, `NeedDaemonReload=${this.needsReload ? 'yes' : 'no'}\nUnitFileState=enabled`);
    if (path === '--version') return result(true);
    this.changes.push(line);
    if (program === 'groupadd') this.ids.set('group streambus', 900);
    if (program === 'useradd') this.ids.set('passwd streambus', Number(/--uid (\d+)/.exec(line)?.[1] ?? 901));
    if (program === 'install') await this.disk.makeDirectory(path);
    if (program === 'install' || program === 'chmod') set({ mode: Number.parseInt(command.at(-2) ?? '', 8) });
    if (program === 'chown') {
      const [user, group] = command.at(-2)?.split(':') ?? [];
      set({ uid: this.ids.get(`passwd ${user}`) ?? 0, gid: this.ids.get(`group ${group}`) ?? 0 });
    }
    if (first === 'start') this.isActive = true;
    return result(true);
  }

  get context(): FakeContext {
    const { disk, stdout, script, environment } = this;
    return {
      clock,
      disk,
      stdout,
      script,
      environment,
      stdin: new PassThrough(),
      deployDirectory: '/deploy',
      machine: this,
    };
  }
}
