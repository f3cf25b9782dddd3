/** A process in which a node can be started. */
export interface NodeProcess {
  /** How it ended: its exit code, or the signal that killed it. */
  readonly ended: Promise<number | NodeJS.Signals>;
  /** Sends it a signal; nothing when it has ended. */
  signal(signal: NodeJS.Signals): void;
}

/** One process of a node, from its start to its end. */
export class NodeLife<Process extends NodeProcess> {
  readonly process: Process;
  #started: Promise<unknown> = Promise.resolve();
  #hasStarted = false;
  #killed = false;
  #paused = 0;

  constructor(process: Process) {
    this.process = process;
  }

  /** Resolves when the node has started; rejects when its process ends before. */
  get started(): Promise<unknown> {
    return this.#started;
  }

  /** Whether it has started, runs, and was not stopped. */
  get isWhole(): boolean {
    return this.#hasStarted && !this.#killed && this.#paused === 0;
  }

  /** Whether its end was requested. */
  get killed(): boolean {
    return this.#killed;
  }

  /** @param start - starts the node of this process */
  start(start: (process: Process) => Promise<unknown>): void {
    this.#started = start(this.process).then(() => {
      this.#hasStarted = true;
    });
    // The caller that killed it need not hear that it has not started.
    this.#started.catch(() => {});
  }

  kill(): void {
    this.#killed = true;
    this.process.signal('SIGKILL');
  }

  pause(): void {
    this.#paused++;
    this.process.signal('SIGSTOP');
  }

  /** Takes back one pause, and goes on when that was the last. */
  resume(): void {
    if (this.#paused === 0) return;
    this.#paused--;
    if (this.#paused === 0) this.process.signal('SIGCONT');
  }
}
