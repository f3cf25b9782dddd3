import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** A file system of its own, in memory (tmpfs), which is full when it has so many bytes. */
export class SmallDisk implements Disposable {
  readonly #directory: string;

  /** @param directory - where it is mounted; made */
  constructor(directory: string, sizeBytes: number) {
    this.#directory = directory;
    mkdirSync(directory, { recursive: true });
    run('mount', '-t', 'tmpfs', '-o', `size=${sizeBytes}`, 'tmpfs', directory);
  }

  resize(sizeBytes: number): void {
    run('mount', '-o', `remount,size=${sizeBytes}`, this.#directory);
  }

  /** Whoever has a file of it open keeps that. */
  [Symbol.dispose](): void {
    run('umount', '-l', this.#directory);
  }
}

/** Why there can be no small disks here; undefined where there can be. */
export const noSmallDisks: string | undefined = whyNot();

function run(...command: readonly [string, ...string[]]): void {
  const [program, ...parameters] = command;
  const { status, stderr } = spawnSync(program, parameters, { encoding: 'utf8' });
  if (status !== 0) throw new Error(`${command.join(' ')}: ${stderr}`);
}

function whyNot(): string | undefined {
  if (process.getuid?.() !== 0) return 'it takes root to mount a file system';
  const directory = mkdtempSync(join(tmpdir(), 'raft-node-mount-'));
  try {
    new SmallDisk(directory, 64 * 1024)[Symbol.dispose]();
    return undefined;
  } catch (error) {
    return `this machine mounts no file systems (${error})`;
  } finally {
    rmdirSync(directory);
  }
}
