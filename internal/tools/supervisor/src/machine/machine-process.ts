import { Backoff, type Clock, type Logger, reportIfProgrammingError, type Timer, toError } from '@streambus/runtime';
import { type ChildBroker, type ChildEnd, startChildBroker } from '../processes/child-broker.ts';
import type { Reaper } from '../processes/reaper.ts';
import type { MachineProcess } from './machine-layout.ts';

export type ProcessPhase =
  | 'starting'
  | 'ready'
  /** The process has exited, and will be restarted after a backoff. */
  | 'waiting'
  /** The process will not be restarted: it was stopped, or removed from the cluster. */
  | 'ended';

export interface SupervisedProcessDependencies {
  /** The script of the `streambus` command. */
  readonly script: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly reaper: Reaper;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Called whenever clients can use the process. @returns called when it has ended */
  onReady(child: ChildBroker): () => void;
}

/** A process that crashes at every start is tried again at most this often. */
const restartBounds = { minMs: 500, maxMs: 30_000 };

/** After this time the next crash counts as the first. */
const isStableAfterMs = 60_000;

/** Startup may wait indefinitely for other brokers. */
const readyTimeoutMs = 2 ** 31 - 1;

/** Printed by a process that was removed from the cluster, and must not be started again. */
export const removedLine = 'streambus removed';

/** Runs one broker process of a machine, and starts it again when it crashes. */
export class SupervisedProcess {
  readonly plan: MachineProcess;
  readonly #dependencies: SupervisedProcessDependencies;
  readonly #backoff = new Backoff(restartBounds);
  readonly #settled = Promise.withResolvers<ChildEnd | 'ready'>();
  readonly #wasReady = Promise.withResolvers<void>();
  readonly #ended = Promise.withResolvers<void>();
  #child: ChildBroker | undefined;
  #timer: Timer | undefined;
  #phase: ProcessPhase = 'waiting';
  #isStopping = false;
  #wasRemoved = false;

  constructor(plan: MachineProcess, dependencies: SupervisedProcessDependencies) {
    this.plan = plan;
    this.#dependencies = dependencies;
  }

  get phase(): ProcessPhase {
    return this.#phase;
  }

  /** The address of its admin listener while it is ready. */
  get admin(): string | undefined {
    return this.#phase === 'ready' ? this.#child?.admin : undefined;
  }

  /** Whether the cluster no longer has this broker. */
  get wasRemoved(): boolean {
    return this.#wasRemoved;
  }

  /** Resolves when it is ready for the first time. */
  get wasReady(): Promise<void> {
    return this.#wasReady.promise;
  }

  /** Resolves when its first attempt to start has succeeded or failed. */
  get settled(): Promise<ChildEnd | 'ready'> {
    return this.#settled.promise;
  }

  /** Resolves when the process has exited and will not be restarted. */
  get ended(): Promise<void> {
    return this.#ended.promise;
  }

  start(): void {
    const { script, environment, reaper, clock } = this.#dependencies;
    this.#phase = 'starting';
    const child = startChildBroker(
      {
        script,
        args: ['start', ...this.plan.settings.flatMap((setting) => ['--set', setting])],
        environment,
        secrets: this.plan.secrets,
        reaper,
        readyTimeoutMs,
        isOwn: true,
        // Ctrl-C goes to a whole group of processes, and a broker exits at once on a second signal.
        ownGroup: true,
        onLine: (line) => {
          if (line === removedLine) this.#wasRemoved = true;
        },
      },
      clock,
    );
    this.#child = child;
    void this.#follow(child, clock.monotonicMs());
  }

  /** Shuts it down; resolves when it has ended. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    this.#timer?.cancel();
    if (this.#phase === 'waiting') this.#finish();
    this.signal('SIGTERM');
    await this.#ended.promise;
  }

  signal(signal: NodeJS.Signals): void {
    this.#child?.signal(signal);
  }

  async #follow(child: ChildBroker, startedMs: number): Promise<void> {
    const { clock, logger, onReady } = this.#dependencies;
    let onEnded = (): void => {};
    const ready = child.ready.then(
      () => {
        if (!child.isRunning) return;
        this.#phase = 'ready';
        onEnded = onReady(child);
        this.#settled.resolve('ready');
        this.#wasReady.resolve();
      },
      (thrown) => {
        reportIfProgrammingError(thrown);
        logger.debug({ err: toError(thrown) }, 'a broker process ended before it was ready');
      },
    );
    const end = await child.ended;
    await ready;
    onEnded();
    this.#settled.resolve(end);
    if (this.#isStopping || this.#wasRemoved) return this.#finish();
    if (clock.monotonicMs() - startedMs >= isStableAfterMs) this.#backoff.reset();
    const restartInMs = this.#backoff.next();
    this.#phase = 'waiting';
    logger.error(
      { broker: this.plan.id, pid: child.pid, end, restartInMs, attempts: this.#backoff.failures },
      'a broker process of this machine ended unexpectedly; it is started again',
    );
    this.#timer = clock.setTimer(restartInMs, () => this.start());
  }

  #finish(): void {
    this.#phase = 'ended';
    this.#ended.resolve();
  }
}
