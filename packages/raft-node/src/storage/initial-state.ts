import { type Disk, reportIfProgrammingError, StreamBusError } from '@streambus/runtime';
import { crc32c } from '@streambus/runtime/crc32c';
import { RaftNodeError } from '../errors/errors.ts';
import type { ReportProblem } from '../errors/report-problem.ts';
import type { SessionedStateMachine } from '../sessions/sessioned-state-machine.ts';
import { readChecksummedLine, writeChecksummedLine } from './checksummed-line.ts';
import { toStorageError } from './storage-errors.ts';

/** A larger initial state is saved only with `isPersistent`. */
const maxUndeclaredBytes = 1024 * 1024;

interface Content {
  /** The state before the first entry, in base64. */
  readonly pieces: readonly string[];
  /** The fingerprint of the state when the node last stopped, if that run had changed it. */
  readonly left?: string;
}

export interface InitialStateDependencies {
  readonly disk: Disk;
  readonly directory: string;
  readonly machine: SessionedStateMachine;
  readonly report: ReportProblem;
}

/**
 * Until a node has a snapshot, each start applies the whole log again. A state machine that outlives the process must
 * first be reset to the state that it had before the first entry, which the file `initial-state` holds.
 *
 * Without `isPersistent`, that state is restored only if the machine is found as the last run left it. Any other
 * difference may be a new version of a machine in memory, whose `restore` need not accept the old format.
 */
export class InitialState {
  readonly #parts: InitialStateDependencies;
  readonly #path: string;
  #content: Content | undefined;
  /** The fingerprint of the state to which this run applies the log. */
  #base: string | undefined;

  constructor(parts: InitialStateDependencies) {
    this.#parts = parts;
    this.#path = `${parts.directory}/initial-state`;
  }

  /**
   * Call this before the first entry is applied, if there is no snapshot.
   *
   * @throws RaftNodeError only with `isPersistent: true`
   */
  async open(hasEntries: boolean): Promise<void> {
    if (this.#parts.machine.isPersistent === false) return;
    try {
      await (hasEntries ? this.#reset() : this.#save());
    } catch (thrown) {
      const error = toStorageError(thrown, `use ${this.#path}`);
      if (this.#parts.machine.isPersistent === true) throw error;
      // The machine may have no working `snapshot` or `restore` yet, and needs none if it is in memory.
      this.#content = undefined;
    }
  }

  /** Call this after the last entry was applied. @param disk - that of the open storage, which guards the directory */
  async close(hasSnapshot: boolean, disk: Disk = this.#parts.disk): Promise<void> {
    const { machine } = this.#parts;
    if (this.#content === undefined) return;
    try {
      if (hasSnapshot) return await disk.remove(this.#path);
      if (machine.isPersistent === true) return;
      const left = fingerprint(machine.readState());
      const { pieces } = this.#content;
      if (left !== this.#base) await writeChecksummedLine(disk, this.#path, { pieces, left });
    } catch (thrown) {
      // The next start then warns of a state that it does not recognize.
      if (!(thrown instanceof StreamBusError)) reportIfProgrammingError(thrown);
    }
  }

  async #save(): Promise<void> {
    const { disk, machine } = this.#parts;
    const pieces: string[] = [];
    let sizeBytes = 0;
    for (const piece of machine.readState()) {
      sizeBytes += piece.length;
      if (sizeBytes > maxUndeclaredBytes && machine.isPersistent !== true) return;
      pieces.push(Buffer.from(piece).toString('base64'));
    }
    await writeChecksummedLine(disk, this.#path, { pieces });
    this.#content = { pieces };
    this.#base = fingerprint(decode(pieces));
  }

  async #reset(): Promise<void> {
    const { disk, machine, report } = this.#parts;
    const content = (await readChecksummedLine(disk, this.#path)) as Content | undefined;
    if (content === undefined) {
      const remedy = 'empty the state, start the node once with isPersistent false, and call takeSnapshot';
      const message = `${this.#path} is missing, so the state machine cannot be reset before the log is applied: ${remedy}`;
      throw new RaftNodeError('RAFT_NODE_STORAGE_DAMAGED', message, { file: this.#path });
    }
    const initial = decode(content.pieces);
    const found = machine.isPersistent === true ? undefined : fingerprint(machine.readState());
    this.#content = content;
    this.#base = fingerprint(initial);
    if (found === this.#base) return;
    if (found !== undefined) {
      const remedy =
        'set isPersistent of the state machine to true if its state outlives the process, or else to false';
      report(
        'warn',
        `the state machine was not in its initial state at the start, so a crash may cause entries to be applied twice: ${remedy}`,
        { code: 'SB_RAFT_STATE_NOT_INITIAL' },
      );
    }
    if (found === undefined || found === content.left) machine.restoreState(initial);
    else this.#base = found;
  }
}

function decode(pieces: readonly string[]): Uint8Array[] {
  return pieces.map((piece) => new Uint8Array(Buffer.from(piece, 'base64')));
}

function fingerprint(pieces: Iterable<Uint8Array>): string {
  let [sizeBytes, checksum] = [0, 0];
  for (const piece of pieces) {
    sizeBytes += piece.length;
    checksum = crc32c(piece, checksum);
  }
  return `${sizeBytes}:${checksum.toString(16)}`;
}
