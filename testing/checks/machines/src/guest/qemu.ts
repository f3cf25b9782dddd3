import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { type Child, inNamespace, type ProgramResult, watchChild } from '@streambus-testing/harness';
import type { AgentMessage, AgentRequest } from './protocol.ts';

export interface Hardware {
  readonly kernel: string;
  /** Shell commands, without double quotes, that run instead of systemd. */
  readonly init: string | undefined;
  /** Files in the format qcow2. The guest sees them as /dev/nvme0n1 and so on. */
  readonly disks: readonly string[];
  /** The value of qemu's `-nic`, without a model. */
  readonly nic: string;
  readonly namespace: string | undefined;
  readonly consoleFile: string;
}

/** One run of qemu, from power on to power off. It does not outlive this process. */
export class Qemu {
  readonly process: Child;
  /** Resolves when the agent runs; rejects if qemu ends before. */
  readonly booted: Promise<void>;
  readonly #input: NodeJS.WritableStream;
  readonly #off: Promise<never>;
  readonly #waiting = new Map<number, (result: ProgramResult) => void>();
  #nextId = 0;

  constructor(hardware: Hardware) {
    // The kernel ends qemu even if this process is killed.
    const command = ['--pdeathsig', 'KILL', 'qemu-system-x86_64', ...parametersOf(hardware)];
    const child = spawn(...inNamespace(hardware.namespace, 'setpriv', command));
    this.process = watchChild(child);
    this.#input = child.stdin.on('error', () => {});
    let stderr = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      stderr += text;
    });
    this.#off = this.process.ended.then((end) => {
      // A guest that panics ends qemu with 0, and only its console says why.
      const reason = end === 0 ? readFileSync(hardware.consoleFile, 'utf8').slice(-6000) : '';
      throw new Error(`the guest is off: qemu ended with ${end}\n${stderr}${reason}`);
    });
    const booted = Promise.withResolvers<void>();
    this.booted = Promise.race([booted.promise, this.#off]);
    createInterface(child.stdout).on('line', (line) => {
      // A power cut can end a line early.
      if (!line.endsWith('}')) return;
      const message: AgentMessage = JSON.parse(line);
      if (message.type === 'booted') return booted.resolve();
      const { id, code, stdout, stderr } = message;
      this.#waiting.get(id)?.({
        code,
        stdout: Buffer.from(stdout, 'base64'),
        stderr: `${Buffer.from(stderr, 'base64')}`,
      });
      this.#waiting.delete(id);
    });
  }

  execute(script: string, input: Uint8Array | string = ''): Promise<ProgramResult> {
    const request: AgentRequest = { id: this.#nextId++, script, input: Buffer.from(input).toString('base64') };
    const result = new Promise<ProgramResult>((resolve) => this.#waiting.set(request.id, resolve));
    this.#input.write(`${JSON.stringify(request)}\n`);
    return Promise.race([result, this.#off]);
  }
}

/** Some virtual hosts have the device without the CPU's support, and a guest then never boots. */
function hasKvm(): boolean {
  return existsSync('/dev/kvm') && /\b(vmx|svm)\b/.test(readFileSync('/proc/cpuinfo', 'utf8'));
}

function parametersOf({ kernel, init, disks, nic, consoleFile }: Hardware): readonly string[] {
  const kernelOptions = [
    'root=/dev/nvme0n1 rootwait rw console=ttyS0 quiet panic=-1',
    // The check of the timer fails on a busy host.
    'no_timer_check',
    // These save CPU time. With fixed addresses, qemu reuses the code that it has translated for another process.
    'mitigations=off norandmaps cryptomgr.notests audit=0 apparmor=0 init_on_alloc=0',
    ...(init === undefined ? [] : [`init=/bin/sh -- -ec "${init}"`]),
  ];
  return [
    // qemu takes the first accelerator that works.
    ...(hasKvm() ? ['-accel', 'kvm'] : []),
    ...['-accel', 'tcg', '-cpu', 'Nehalem', '-m', '2G'],
    // qemu 7.2 drops the memory barriers of a guest that can only have one CPU, although its devices run on another
    // thread. Its NVMe controller can then miss a command, and wait forever. Room for a second CPU keeps the barriers.
    ...['-smp', '1,maxcpus=2'],
    ...['-nodefaults', '-display', 'none', '-no-reboot'],
    ...['-kernel', kernel, '-append', kernelOptions.join(' ')],
    ...['-nic', `${nic},model=virtio-net-pci`],
    ...['-device', 'nvme,serial=1'],
    ...disks.flatMap((file, index) => [
      // Each write reaches the host's page cache, which survives qemu, so the host need not sync it. Writing back would
      // lose synced writes: qemu's NVMe ignores Force Unit Access, and qcow2 keeps its map in memory until a flush.
      ...['-drive', `file=${file},format=qcow2,if=none,id=disk${index},cache.writeback=off,cache.no-flush=on`],
      ...['-device', `nvme-ns,drive=disk${index},nsid=${index + 1}`],
    ]),
    ...['-chardev', `file,id=console,path=${consoleFile},append=on`, '-serial', 'chardev:console'],
    ...['-chardev', 'stdio,id=agent,signal=off', '-device', 'virtio-serial', '-device', 'virtserialport,chardev=agent'],
  ];
}
