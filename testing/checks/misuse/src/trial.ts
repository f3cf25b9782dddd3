import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { InvariantError } from '@streambus/runtime';
import {
  createManualClock,
  createMemoryDisk,
  createMemoryNetwork,
  createRecordingLogger,
  createSeededRandom,
  type ManualClock,
} from '@streambus/runtime/testing';

export class Hang extends Error {
  override readonly message = 'the call does not end';
}

/** Real time, which allows for a busy machine. With a manual clock it only covers a few real turns or a file. */
const hangMs = { real: 30_000, virtual: 3000 };
const virtualLimitMs = 600_000;

let names = 0;

/** What one call needs. Everything is new for each call, and made at its first use. */
export class Trial {
  readonly logger = createRecordingLogger();
  readonly random = createSeededRandom(1);
  /** What the product has passed to {@link report}. */
  readonly reported: unknown[] = [];
  /** What timers of the manual clock have thrown. */
  readonly uncaught: unknown[] = [];
  readonly #closers: (() => unknown)[] = [];
  #clock: ManualClock | undefined;
  #disk: ReturnType<typeof createMemoryDisk> | undefined;
  #network: ReturnType<typeof createMemoryNetwork> | undefined;

  /** The test advances it while it waits. An example with a manual clock of its own assigns that. */
  get clock(): ManualClock {
    this.#clock ??= createManualClock();
    return this.#clock;
  }

  set clock(clock: ManualClock) {
    this.#clock = clock;
  }

  /** In memory, with the directory `/data`. */
  get disk(): ReturnType<typeof createMemoryDisk> {
    this.#disk ??= createMemoryDisk({ directories: ['/data'] });
    return this.#disk;
  }

  get network(): ReturnType<typeof createMemoryNetwork> {
    this.#network ??= createMemoryNetwork({ clock: this.clock });
    return this.#network;
  }

  /** For `onError` and the like: shows that the failure of a callback is not swallowed. */
  readonly report = (...details: unknown[]): void => void this.reported.push(...details);

  /** Advances the clock of the trial that owns a shared result, if that has one. */
  share(owner: Trial): void {
    this.#clock = owner.#clock ?? this.#clock;
  }

  /** A name that no other call gets. */
  unique(): string {
    return `name-${names++}`;
  }

  /** A real, empty directory. */
  directory(): string {
    const directory = mkdtempSync(join(tmpdir(), 'streambus-misuse-'));
    this.defer(() => rmSync(directory, { recursive: true, force: true }));
    return directory;
  }

  /** Runs after the call, in reverse order. */
  defer(close: () => unknown): void {
    this.#closers.push(close);
  }

  /** Runs a step of an example, and advances the manual clock until it ends. @throws Hang */
  async wait<Result>(step: () => Result): Promise<Awaited<Result>> {
    const promise = (async () => step())();
    let isSettled = false;
    const settled = promise.catch(() => {}).then(() => (isSettled = true));
    for (let waitedMs = 0; !isSettled; waitedMs += 10) {
      if (waitedMs > (this.#clock === undefined ? hangMs.real : hangMs.virtual)) throw new Hang();
      await this.#clock?.until(settled, { limitMs: virtualLimitMs }).catch((thrown) => this.#onClockError(thrown));
      if (!isSettled) await Promise.race([settled, sleep(10)]);
    }
    return await promise;
  }

  /** A resource that misuse has made fail may also fail to close, but must not hang. */
  async close(): Promise<void> {
    let hang: unknown;
    for (const close of this.#closers.splice(0).reverse())
      await this.wait(close).catch((thrown) => {
        if (thrown instanceof Hang) hang = thrown;
      });
    if (hang !== undefined) throw hang;
  }

  #onClockError(thrown: unknown): void {
    const message = thrown instanceof InvariantError ? thrown.message : '';
    if (message.startsWith('the promise is still pending')) throw new Hang();
    if (!message.startsWith('the promise is pending')) this.uncaught.push(thrown);
  }
}
