import { appendFile, mkdir } from 'node:fs/promises';
import type { ClientCommand } from '@streambus-testing/ecosystem';
import { type LineProcess, makeTemporaryDirectory, startLineProcess } from '@streambus-testing/harness';
import { Namespaces } from '@streambus-testing/namespaces';
import { type CloudDisk, createCloudDisk } from '../disks/cloud-disk.ts';
import { createDisk, type LoopDisk } from '../disks/loop-disk.ts';
import { brokerIds, clientsId } from './plan.ts';

const diskBytes = 4 * 2 ** 30;

export interface MachineOptions {
  /** Unless they are `shared`, each broker has its own block device, which faults can slow down. */
  readonly disks: 'shared' | 'loop' | 'cloud';
  /** Where the output of all processes is kept. */
  readonly logDirectory: string | undefined;
}

/** A network namespace for each broker, and one for all clients. None of them reaches anything else. */
export class Machines {
  readonly network: Namespaces;
  readonly directory: string;
  readonly #stack: AsyncDisposableStack;
  readonly #options: MachineOptions;
  readonly #disks = new Map<number, LoopDisk | CloudDisk>();

  /** @param stack - owns the machines, and every process on them */
  static async create(stack: AsyncDisposableStack, options: MachineOptions): Promise<Machines> {
    const machines = new Machines(stack, stack.use(await makeTemporaryDirectory()).path, options);
    for (const id of brokerIds) {
      const directory = `${machines.directory}/${id}`;
      await mkdir(directory);
      if (options.disks === 'loop') machines.#disks.set(id, stack.use(await createDisk(directory, diskBytes)));
      if (options.disks === 'cloud') machines.#disks.set(id, await createCloudDisk(stack));
    }
    return machines;
  }

  private constructor(stack: AsyncDisposableStack, directory: string, options: MachineOptions) {
    this.#stack = stack;
    this.#options = options;
    this.directory = directory;
    this.network = stack.use(new Namespaces(clientsId));
  }

  hostOf(id: number): string {
    const peer = this.network.peers[id - 1];
    if (peer === undefined) throw new Error(`there is no machine ${id}`);
    return peer.address.host;
  }

  diskOf(id: number): LoopDisk | CloudDisk {
    const disk = this.#disks.get(id);
    if (disk === undefined) throw new Error(`machine ${id} has no disk of its own`);
    return disk;
  }

  dataDirectoryOf(id: number): string {
    return `${this.#disks.get(id)?.path ?? `${this.directory}/${id}`}/data`;
  }

  /** The parameters of `ip` that run a command on a machine. */
  inside(id: number, ...command: readonly string[]): string[] {
    return ['netns', 'exec', this.network.nameOf(id), ...command];
  }

  start(id: number, name: string, { command, parameters, environment }: ClientCommand): LineProcess {
    const { logDirectory } = this.#options;
    return this.#stack.adopt(
      startLineProcess('ip', this.inside(id, command, ...parameters), environment),
      async (program) => {
        await program.kill('SIGKILL');
        if (logDirectory === undefined) return;
        await mkdir(logDirectory, { recursive: true });
        await appendFile(`${logDirectory}/${name}.log`, [...program.lines, program.stderr].join('\n'));
      },
    );
  }
}
