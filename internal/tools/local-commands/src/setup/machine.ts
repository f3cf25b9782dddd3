import { execFile } from 'node:child_process';
// biome-ignore lint/style/noRestrictedImports: the Disk port has no owners, modes or links.
import { readFile, realpath, stat } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import type { Network } from '@streambus/runtime';
import { createNodeNetwork } from '@streambus/runtime/node';
import { type Resolve, resolveName } from '../doctor/check-names.ts';

export interface Account {
  readonly uid: number;
  readonly gid: number;
}

export interface PathFacts extends Account {
  /** The permission bits. */
  readonly mode: number;
  /** Without symbolic links. */
  readonly realPath: string;
}

interface RunOptions extends Partial<Account> {
  readonly cwd?: string;
}

/** What `cluster install` needs of the operating system, besides the disk. */
export interface Machine {
  readonly isLinux: boolean;
  readonly isRoot: boolean;
  /** The Node that runs this command. */
  readonly nodePath: string;
  /** The IP addresses of its interfaces. */
  readonly addresses: readonly string[];
  readonly network: Network;
  readonly resolve: Resolve;
  /** Undefined if the path does not exist. */
  inspect(path: string): Promise<PathFacts | undefined>;
  /** Read from the kernel's table, without access to the file systems. */
  mountPoints(): Promise<readonly string[]>;
  /** Runs a program without a shell, and without the variables of this process. */
  run(command: readonly string[], options?: RunOptions): Promise<{ readonly isOk: boolean; readonly output: string }>;
}

/** The PATH that systemd gives to services. A compile cache would be left in the user's home, which is the data directory. */
const env = { PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', NODE_DISABLE_COMPILE_CACHE: '1' };

export function thisMachine(): Machine {
  return {
    isLinux: process.platform === 'linux',
    isRoot: process.getuid?.() === 0,
    nodePath: process.execPath,
    addresses: Object.values(networkInterfaces()).flatMap((each = []) => each.map(({ address }) => address)),
    network: createNodeNetwork(),
    resolve: resolveName,
    async inspect(path) {
      try {
        const { uid, gid, mode } = await stat(path);
        return { uid, gid, mode: mode & 0o777, realPath: await realpath(path) };
      } catch (thrown) {
        if (thrown instanceof Error && 'code' in thrown && thrown.code === 'ENOENT') return undefined;
        throw thrown;
      }
    },
    async mountPoints() {
      const lines = (await readFile('/proc/self/mountinfo', 'utf8')).split('\n');
      const unescaped = (path: string): string =>
        path.replaceAll(/\\([0-7]{3})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 8)));
      return lines.flatMap((line) => line.split(' ').slice(4, 5)).map(unescaped);
    },
    run: ([program = '', ...args], options) =>
      new Promise((resolve) => {
        execFile(program, args, { cwd: '/', env, ...options }, (error, stdout, stderr) =>
          resolve({ isOk: error === null, output: (stdout + stderr || (error?.message ?? '')).trimEnd() }),
        );
      }),
  };
}
