import { spawn } from 'node:child_process';
import { chmod, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePort } from '@streambus-testing/harness';
import { type Translation, translate } from './translation.ts';
import { type Started, watchProcess } from './watch-process.ts';

const program = fileURLToPath(new URL('../programs/streambus.ts', import.meta.url));

/** A container, as far as a process can be one. */
interface Container {
  /** Its name in the cluster's network, such as `broker-1`. */
  readonly host: string;
  readonly command: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  /** Mounted directories: paths in the container, and directories of the test. */
  readonly mounts: Readonly<Record<string, string>>;
  /** Ports of the machine that lead to it, such as `localhost:9092` to `broker-1:9094`. */
  readonly published?: Readonly<Record<string, string>>;
}

/**
 * Runs the commands of containers on this machine. They stay as they are written, but for addresses of the containers' network, which
 * become free ports on loopback, and mounted paths, which become directories of the test. `streambus` on their `PATH` translates
 * those that a script puts together.
 */
export class LocalContainers {
  readonly #directory: string;
  readonly #ports: ReadonlyMap<string, number>;

  private constructor(directory: string, ports: ReadonlyMap<string, number>) {
    this.#directory = directory;
    this.#ports = ports;
  }

  /** @param names - the addresses `HOST:PORT` on which containers listen */
  static async create(directory: string, names: readonly string[]): Promise<LocalContainers> {
    const ports = new Map<string, number>();
    for (const name of names) ports.set(name, await freePort());
    await mkdir(join(directory, 'bin'));
    const script = join(directory, 'bin', 'streambus');
    await writeFile(
      script,
      `#!/bin/sh\nexec '${process.execPath}' --disable-warning=ExperimentalWarning '${program}' "$@"\n`,
    );
    await chmod(script, 0o755);
    return new LocalContainers(directory, ports);
  }

  /** Where an address of the containers' network is on this machine. */
  addressOf(name: string): string {
    const port = this.#ports.get(name);
    if (port === undefined) throw new RangeError(`no container listens on ${name}`);
    return `localhost:${port}`;
  }

  /** Translates the text files of a directory, and leaves all else in them as it is. */
  async translateFiles(directory: string, host: string): Promise<void> {
    for (const name of await readdir(directory)) {
      const path = join(directory, name);
      const text = await readFile(path, 'latin1');
      await writeFile(path, translate(text, this.#translations({ host, mounts: {} })), 'latin1');
    }
  }

  /** Starts the command of a container. */
  start(container: Container): Started {
    const [command = '', ...parameters] = container.command;
    const translations = this.#translations(container);
    const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('STREAMBUS_'));
    const own = Object.entries(container.environment ?? {});
    const child = spawn(
      command,
      parameters.map((each) => translate(each, translations)),
      {
        cwd: this.#directory,
        env: {
          ...Object.fromEntries(inherited),
          // The program translates the settings, which also tests that it is given them.
          ...Object.fromEntries(
            own.map(([name, value]) => [name, name.startsWith('STREAMBUS_') ? value : translate(value, translations)]),
          ),
          HOSTNAME: container.host,
          PATH: `${join(this.#directory, 'bin')}:${dirname(process.execPath)}:${process.env['PATH'] ?? ''}`,
          TEST_TRANSLATIONS: JSON.stringify(translations),
        },
        stdio: ['ignore', 'pipe', 'pipe'],
      },
    );
    return watchProcess(child);
  }

  #translations({
    host,
    mounts,
    published = {},
  }: Pick<Container, 'host' | 'mounts' | 'published'>): readonly Translation[] {
    const outer = Object.entries(published).map(([from, name]): Translation => [from, this.addressOf(name)]);
    const addresses = Array.from(this.#ports, ([name, port]): Translation[] => {
      const [of = '', inner = ''] = name.split(':');
      const here = `localhost:${port}`;
      const own: Translation[] = [
        [`0.0.0.0:${inner}`, `127.0.0.1:${port}`],
        [`localhost:${inner}`, here],
      ];
      return [[name, here], ...(of === host ? own : [])];
    });
    return [...outer, ...addresses.flat(), ...Object.entries(mounts)];
  }
}
