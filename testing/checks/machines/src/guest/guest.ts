import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import {
  hasProgram,
  makeTemporaryDirectory,
  type ProgramOptions,
  type ProgramResult,
  runProgram,
  type TemporaryDirectory,
  within,
} from '@streambus-testing/harness';
import { bareInit, buildSystem, type GuestDisk, makeImage, makeLocalImage, makeOverlay } from './images.ts';
import { type Hardware, Qemu } from './qemu.ts';

const tools = ['mmdebstrap', 'qemu-system-x86_64', 'qemu-img', 'mkfs.ext4', 'mkfs.xfs', 'setpriv'];

/** For the titles of tests that are skipped without {@link hasGuestTools}. */
export const guestNeeds = 'root on Linux x64, mmdebstrap, qemu and mkfs.xfs';

export const hasGuestTools: boolean =
  process.platform === 'linux' && process.arch === 'x64' && process.getuid?.() === 0 && tools.every(hasProgram);

/** The address of a guest that is not on a {@link Tap}. */
export const guestAddress = '10.0.2.15';

/** Only ends what hangs: emulation on a busy machine is very slow. */
const defaultTimeoutMs = 600_000;

/** A tap device that the test has created in a network namespace. */
export interface Tap {
  readonly namespace: string;
  readonly device: string;
  /** The guest's address, in a network of 24 bits. */
  readonly address: string;
}

export interface GuestOptions {
  /** A directory whose copy becomes /usr/local. */
  readonly prefix?: string;
  /** Empty disks, which are mounted at each boot before services start. */
  readonly disks?: readonly GuestDisk[];
  /** Each is forwarded from 127.0.0.1 to the same port of the guest. The guest itself can connect to nothing. */
  readonly ports?: readonly number[];
  /** The guest's network, instead of `ports`. */
  readonly tap?: Tap;
  /** False boots faster, but the guest has no services and cannot {@link Guest.reboot}. Default true. */
  readonly systemd?: boolean;
}

export type RunOptions = Pick<ProgramOptions, 'input' | 'timeoutMs'>;

export interface GuestResult {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Boots Debian with systemd and the running Node, on disks of its own. @throws MissingError if Debian cannot be fetched */
export async function startGuest(options: GuestOptions = {}): Promise<Guest> {
  const { prefix, disks = [], ports = [], tap, systemd = true } = options;
  const { kernel, rootImage } = await buildSystem();
  await using stack = new AsyncDisposableStack();
  const directory = stack.use(await makeTemporaryDirectory());
  const localImage = join(directory.path, 'local.img');
  await makeLocalImage(localImage, prefix, setupScript(options));
  const images = [rootImage, localImage];
  for (const { fileSystem, sizeMiB } of disks) {
    const image = join(directory.path, `${images.length}.img`);
    await makeImage(image, fileSystem, sizeMiB);
    images.push(image);
  }
  const overlayOf = (image: string): string => join(directory.path, `${basename(image)}.qcow2`);
  for (const image of images) await makeOverlay(overlayOf(image), image);
  const forwards = ports.map((port) => `,hostfwd=tcp:127.0.0.1:${port}-${guestAddress}:${port}`).join('');
  const guest = new Guest(directory, {
    kernel,
    init: systemd ? undefined : bareInit,
    disks: images.map(overlayOf),
    nic: tap === undefined ? `user,restrict=on${forwards}` : `tap,ifname=${tap.device},script=no,downscript=no`,
    namespace: tap?.namespace,
    consoleFile: join(directory.path, 'console.log'),
  });
  stack.defer(() => guest.cutPower());
  await guest.boot();
  stack.move();
  return guest;
}

function setupScript({ disks = [], tap }: GuestOptions): string {
  return [
    'modprobe -a virtio_pci virtio_net virtio_console',
    `ip address add ${tap?.address ?? guestAddress}/24 dev eth0`,
    'ip link set eth0 up',
    ...disks.map(
      ({ fileSystem, mountPoint, mountOptions = 'defaults' }, index) =>
        `mount --mkdir -t ${fileSystem} -o ${mountOptions} /dev/nvme0n${index + 3} ${quote(mountPoint)}`,
    ),
  ].join('\n');
}

/** A virtual machine. Disposing of it cuts its power, and deletes its disks. */
export class Guest implements AsyncDisposable {
  readonly #directory: TemporaryDirectory;
  readonly #hardware: Hardware;
  #qemu: Qemu | undefined;
  #isDisposed = false;

  constructor(directory: TemporaryDirectory, hardware: Hardware) {
    this.#directory = directory;
    this.#hardware = hardware;
  }

  /** The messages of the kernel and of systemd, from all boots. */
  get consoleOutput(): string {
    return readFileSync(this.#hardware.consoleFile, 'utf8');
  }

  /** Turns the power on. Resolves when the guest runs scripts, which can be before its services have started. */
  async boot(): Promise<void> {
    if (this.#isDisposed) throw new Error('the guest is disposed of');
    if (this.#qemu?.process.isRunning) throw new Error('the guest is running already');
    this.#qemu = new Qemu(this.#hardware);
    await this.#within('the guest has not booted', this.#qemu.booted);
  }

  /** The guest's page cache is lost. Every write that its disk has completed survives. */
  async cutPower(): Promise<void> {
    await this.#qemu?.process.kill();
  }

  /** Lets systemd shut the guest down, and boots it again. */
  async reboot(): Promise<void> {
    const qemu = this.#running();
    // The agent may be stopped before it responds.
    qemu.execute('systemctl reboot --no-block').catch(() => {});
    const end = await this.#within('the guest has not shut down', qemu.process.ended);
    if (end !== 0) throw new Error(`qemu ended with ${end} during a reboot`);
    await this.boot();
  }

  /** Runs a script with `bash -eo pipefail`, as root in /root. Calls may overlap. Rejects if the guest is turned off. */
  async tryRun(script: string, options?: RunOptions): Promise<GuestResult> {
    const result = await this.#execute(script, options);
    return { ...result, stdout: result.stdout.toString() };
  }

  /** Like {@link tryRun}, for a script that has to succeed; resolves with its stdout. */
  async run(script: string, options?: RunOptions): Promise<string> {
    return stdoutOf(script, await this.#execute(script, options)).toString();
  }

  async writeFile(path: string, content: Uint8Array | string): Promise<void> {
    await this.run(`mkdir -p ${quote(dirname(path))}; cat > ${quote(path)}`, { input: content });
  }

  async readFile(path: string): Promise<Buffer> {
    return stdoutOf(`cat ${path}`, await this.#execute(`cat ${quote(path)}`));
  }

  /** Copies a file or directory of the host into a directory of the guest. */
  async copyIn(path: string, directory: string): Promise<void> {
    const input = stdoutOf('tar', await runProgram('tar', ['-cC', dirname(path), basename(path)]));
    await this.run(`mkdir -p ${quote(directory)}; tar -xC ${quote(directory)}`, { input });
  }

  /** Copies a file or directory of the guest into an existing directory of the host. */
  async copyOut(path: string, directory: string): Promise<void> {
    const script = `tar -cC ${quote(dirname(path))} ${quote(basename(path))}`;
    const input = stdoutOf(script, await this.#execute(script));
    stdoutOf('tar', await runProgram('tar', ['--no-same-owner', '-xC', directory], { input }));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isDisposed = true;
    await this.cutPower();
    await this.#directory[Symbol.asyncDispose]();
  }

  #running(): Qemu {
    if (!this.#qemu?.process.isRunning) throw new Error('the guest is off');
    return this.#qemu;
  }

  #execute(script: string, { input, timeoutMs }: RunOptions = {}): Promise<ProgramResult> {
    return this.#within(`${script} has not ended`, this.#running().execute(script, input), timeoutMs);
  }

  #within<Result>(problem: string, promise: Promise<Result>, timeoutMs = defaultTimeoutMs): Promise<Result> {
    return within(timeoutMs, () => `${problem}; the console ends with:\n${this.consoleOutput.slice(-3000)}`, promise);
  }
}

function stdoutOf(script: string, { code, stdout, stderr }: ProgramResult): Buffer {
  if (code !== 0) throw new Error(`${script} ended with ${code}:\n${stdout.subarray(-4000)}${stderr}`);
  return stdout;
}

function quote(word: string): string {
  return `'${word.replaceAll("'", String.raw`'\''`)}'`;
}
