import {
  assert,
  type Clock,
  checkArgument,
  checkFields,
  is,
  type Logger,
  type Random,
  Semaphore,
  silentLogger,
  type Timer,
} from '@streambus/runtime';
import type { CommandKind, CommandOf, MetadataCommand } from '../commands/commands.ts';
import { intendedCommand } from '../commands/intended-command.ts';
import type { CommandAnswer, ResultOf } from '../commands/results.ts';
import { MetadataError } from '../errors/errors.ts';
import { emptyState } from '../state/content.ts';
import { diffStates, type MetadataDelta } from '../state/delta.ts';
import type { MetadataState, MetadataVersion } from '../state/state.ts';
import { refusedSettings } from '../state-machine/settings-check.ts';
import type { DeltaListener, MetadataStateMachine } from '../state-machine/state-machine.ts';
import { CallLimit } from './call-deadline.ts';
import { checkOptionalFields, warnOfField } from './check-command.ts';
import { Breaker } from './circuit-breaker.ts';
import { CommandCall } from './command-call.ts';
import type { LeaderStatus, Proposer } from './proposer.ts';
import { AttemptTimeout, type Persistence, PersistentCall, type Work } from './retrying-call.ts';
import { type MetadataStoreOptions, storeOptions } from './store-options.ts';

export interface MetadataStoreDependencies {
  readonly proposer: Proposer;
  /** The state machine to which this node applies the proposer's log. */
  readonly stateMachine: MetadataStateMachine;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger?: Logger;
  /** Returns why nothing can be committed now, for the errors of calls without a result. Empty: no reason is known. */
  readonly explainWait?: () => string;
  readonly intercept?: CommandInterceptor;
}

/** Proposes a command as {@link MetadataStore.submit} does, without the interceptor. */
export type ProposeCommand = (command: MetadataCommand, options: CallOptions) => Promise<CommandAnswer>;

/** Runs in place of each proposal, and may propose other commands. Its result must be of the given command's kind. */
export type CommandInterceptor = (
  command: MetadataCommand,
  options: CallOptions,
  propose: ProposeCommand,
) => Promise<CommandAnswer>;

export interface CallOptions {
  /** Overrides the timeout of the store. */
  readonly timeoutMs?: number;
  /** Aborts the call, which rejects with the signal's reason. A proposed command can still be committed. */
  readonly signal?: AbortSignal;
}

/** The fields of a command without its kind. */
export type CommandFields<Kind extends CommandKind> = Omit<CommandOf<Kind>, 'kind'>;

/**
 * Proposes a command. Rejects with a {@link MetadataError}, which has the code of the refusal if the state machine
 * refused the command.
 */
export type CommandMethod<Kind extends CommandKind> = (
  fields: CommandFields<Kind>,
  options?: CallOptions,
) => Promise<ResultOf<Kind>>;

/** A method for each kind of command. */
export type CommandMethods = { readonly [Kind in CommandKind]: CommandMethod<Kind> };

/** The metadata of the cluster, on any broker. */
export interface MetadataStore extends CommandMethods {
  /** The state that was applied on this node. Other nodes may be ahead. */
  readonly state: MetadataState;
  /** The number of calls that are in flight or queued. */
  readonly inflightCount: number;
  /** Whether new calls are rejected because nothing has been committed for a while. */
  readonly isBreakerOpen: boolean;
  /**
   * Proposes a command and resolves with the state machine's result, which can be a refusal. Invalid settings are
   * refused without proposing the command.
   *
   * Failed attempts are retried across leader changes until the deadline. The command is applied at most once.
   *
   * @throws MetadataError with one of {@link storeErrorCodes}
   */
  submit<Kind extends CommandKind>(command: CommandOf<Kind>, options?: CallOptions): Promise<CommandAnswer<Kind>>;
  /**
   * The state. With `barrier` it includes everything that was committed on any node before the call (linearizable).
   *
   * @throws MetadataError with one of {@link storeErrorCodes}; never without `barrier`
   */
  read(options?: CallOptions & { readonly barrier?: boolean }): Promise<MetadataState>;
  /**
   * Calls back with every change in order, beginning with a delta from the empty state to the current one, unless it is
   * empty. The listener is called while the log is applied and must be fast.
   *
   * @param options.isFromNow - leaves out that first delta, which takes as long as the state is large. Default false
   * @returns a function that ends the subscription
   */
  subscribe(listener: DeltaListener, options?: { readonly isFromNow?: boolean }): () => void;
  /**
   * Resolves when the same node has been leader in the same term for `forMs`.
   *
   * @throws MetadataError `METADATA_TIMEOUT`, `METADATA_CLOSED`
   */
  waitForStableLeader(options: CallOptions & { readonly forMs: number }): Promise<LeaderStatus>;
  /**
   * Ends all calls with `METADATA_CLOSED`, and all subscriptions. Does not close the proposer and the state machine.
   */
  close(): void;
}

/**
 * Makes a store.
 *
 * @throws MetadataError `METADATA_OPTIONS_INVALID`
 */
export function createMetadataStore(
  options: MetadataStoreOptions,
  dependencies: MetadataStoreDependencies,
): MetadataStore {
  checkFields('createMetadataStore', dependencies, {
    proposer: is.withMethods('a Proposer', 'prepare', 'onLeaderChange'),
    stateMachine: is.withMethods('a MetadataStateMachine', 'onDelta'),
    clock: is.clock,
    random: is.random,
    logger: is.optional(is.logger),
    explainWait: is.optional(is.function),
    intercept: is.optional(is.function),
  });
  return new Store(storeOptions(options, dependencies.logger), dependencies);
}

const callRules = { timeoutMs: is.optional(is.number()), signal: is.optional(is.signal) };

class Store implements MetadataStore {
  readonly registerBroker = this.#method('registerBroker');
  readonly updateBroker = this.#method('updateBroker');
  readonly fenceBroker = this.#method('fenceBroker');
  readonly unfenceBroker = this.#method('unfenceBroker');
  readonly drainBroker = this.#method('drainBroker');
  readonly unregisterBroker = this.#method('unregisterBroker');
  readonly createTopic = this.#method('createTopic');
  readonly deleteTopic = this.#method('deleteTopic');
  readonly configureTopic = this.#method('configureTopic');
  readonly configureBroker = this.#method('configureBroker');
  readonly configureResource = this.#method('configureResource');
  readonly addPartitions = this.#method('addPartitions');
  readonly changePartition = this.#method('changePartition');
  readonly electPreferredLeaders = this.#method('electPreferredLeaders');
  readonly electUncleanLeaders = this.#method('electUncleanLeaders');
  readonly reportLostReplicas = this.#method('reportLostReplicas');
  readonly continueWithout = this.#method('continueWithout');
  readonly beginReassignment = this.#method('beginReassignment');
  readonly finishReassignment = this.#method('finishReassignment');
  readonly cancelReassignment = this.#method('cancelReassignment');
  readonly allocateProducerIds = this.#method('allocateProducerIds');
  readonly setFeatureLevel = this.#method('setFeatureLevel');
  readonly changeAccessRules = this.#method('changeAccessRules');
  readonly changeScramCredentials = this.#method('changeScramCredentials');
  readonly configureClientQuotas = this.#method('configureClientQuotas');
  readonly createDelegationToken = this.#method('createDelegationToken');
  readonly renewDelegationToken = this.#method('renewDelegationToken');
  readonly expireDelegationToken = this.#method('expireDelegationToken');
  readonly batch = this.#method('batch');

  readonly #options: Required<MetadataStoreOptions>;
  readonly #dependencies: MetadataStoreDependencies;
  readonly #logger: Logger;
  readonly #inflight: Semaphore;
  readonly #breaker: Breaker;
  readonly #persistence: Persistence;
  readonly #calls = new Set<PersistentCall>();
  readonly #wakers = new Set<() => void>();
  readonly #subscriptions = new Set<() => void>();
  /** Caches the initial delta for several subscribers. It is held weakly, so that its memory can be reclaimed. */
  #firstDelta: { readonly version: MetadataVersion; readonly delta: WeakRef<MetadataDelta> } | undefined;
  #isClosed = false;

  constructor(options: Required<MetadataStoreOptions>, dependencies: MetadataStoreDependencies) {
    this.#options = options;
    this.#dependencies = dependencies;
    this.#logger = dependencies.logger ?? silentLogger;
    this.#inflight = new Semaphore(options.maxInflightCommands);
    const { breakerOpenAfterMs: openAfterMs, breakerProbeIntervalMs: probeIntervalMs } = options;
    this.#breaker = new Breaker({ openAfterMs, probeIntervalMs });
    const { attemptTimeoutMs, minBackoffMs, maxBackoffMs } = options;
    this.#persistence = {
      minBackoffMs,
      maxBackoffMs,
      attemptLimit: { afterMs: attemptTimeoutMs, error: () => new AttemptTimeout(attemptTimeoutMs) },
      clock: dependencies.clock,
      random: dependencies.random,
      onWake: (wake) => {
        this.#wakers.add(wake);
        return () => this.#wakers.delete(wake);
      },
      onFailure: (error) => this.#recordFailure(error),
    };
    this.#subscriptions.add(dependencies.proposer.onLeaderChange((status) => this.#onLeaderChange(status)));
  }

  get state(): MetadataState {
    return this.#dependencies.stateMachine.state;
  }

  get inflightCount(): number {
    return this.#inflight.held + this.#inflight.waiting;
  }

  get isBreakerOpen(): boolean {
    return this.#breaker.isOpen;
  }

  async submit<Kind extends CommandKind>(
    command: CommandOf<Kind>,
    options: CallOptions = {},
  ): Promise<CommandAnswer<Kind>> {
    return resultOf(command, await this.#propose(command, options));
  }

  async read(options: CallOptions & { readonly barrier?: boolean } = {}): Promise<MetadataState> {
    checkFields('read', options, { ...callRules, barrier: is.optional(is.boolean) }, this.#dependencies.logger);
    if (options.barrier === true) {
      const { proposer } = this.#dependencies;
      await this.#persist('barrier read', options, { attempt: ({ signal }) => proposer.readBarrier({ signal }) });
    }
    return this.state;
  }

  subscribe(listener: DeltaListener, options: { readonly isFromNow?: boolean } = {}): () => void {
    checkFields('subscribe', options, { isFromNow: is.optional(is.boolean) }, this.#dependencies.logger);
    checkArgument('listener', listener, is.function);
    const { state } = this;
    if (state.version > 0 && options.isFromNow !== true) listener(this.#deltaToNow(), state);
    const stop = this.#dependencies.stateMachine.onDelta(listener);
    this.#subscriptions.add(stop);
    return () => {
      this.#subscriptions.delete(stop);
      stop();
    };
  }

  /** The result is cached, because every component of a starting broker subscribes. */
  #deltaToNow(): MetadataDelta {
    const { state } = this;
    const known = this.#firstDelta?.version === state.version ? this.#firstDelta.delta.deref() : undefined;
    const delta = known ?? diffStates(emptyState(), state);
    this.#firstDelta = { version: state.version, delta: new WeakRef(delta) };
    return delta;
  }

  async waitForStableLeader(options: CallOptions & { readonly forMs: number }): Promise<LeaderStatus> {
    checkArgument('options.forMs', options?.forMs, is.number());
    const { proposer, clock } = this.#dependencies;
    const call = this.#begin(`wait for a leader stable for ${options.forMs} ms`, options);
    try {
      return await stableLeader(proposer, clock, options.forMs, call.limit);
    } catch (error) {
      throw explained(error, call, this.#waitReason());
    } finally {
      this.#end(call);
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const { limit } of [...this.#calls]) limit.end(closed);
    for (const stop of this.#subscriptions) stop();
    this.#subscriptions.clear();
  }

  #method<Kind extends CommandKind>(kind: Kind): CommandMethod<Kind> {
    return async (fields, options) => {
      const command = { ...fields, kind } as unknown as CommandOf<Kind>;
      const result = resultOf<Kind>(command, await this.#propose(command, options ?? {}));
      if (result.status === 'applied') return result.result;
      const { code, message, commandIndex } = result.refusal;
      throw new MetadataError(code, commandIndex === undefined ? message : `command ${commandIndex}: ${message}`);
    };
  }

  async #propose(given: MetadataCommand, options: CallOptions): Promise<CommandAnswer> {
    const command = intendedCommand(given, (message) => warnOfField(message, this.#dependencies.logger));
    checkOptionalFields(command, this.#dependencies.logger);
    const refusal = refusedSettings(this.state, command);
    if (refusal !== undefined) return { status: 'refused', version: this.state.version, refusal };
    const { proposer, intercept } = this.#dependencies;
    const propose: ProposeCommand = (proposed, call) =>
      this.#persist(`command ${command.kind}`, call, new CommandCall(proposer, proposed));
    return intercept === undefined ? propose(command, options) : intercept(command, options, propose);
  }

  /** @throws MetadataError `METADATA_OVERLOADED`; the reason for which the call has ended */
  #enqueue({ limit }: PersistentCall): Promise<void> {
    const { held, waiting } = this.#inflight;
    const { maxInflightCommands, maxQueuedCommands } = this.#options;
    if (waiting < maxQueuedCommands) return limit.wait<void>({ begin: (resolve) => this.#inflight.enqueue(resolve) });
    throw new MetadataError(
      'METADATA_OVERLOADED',
      `${held} commands are in flight and ${waiting} are queued; ` +
        `the limits are ${maxInflightCommands} and ${maxQueuedCommands}`,
      { retriable: true },
    );
  }

  /** Retries an operation within the limits of the store. */
  async #persist<T>(what: string, options: CallOptions, work: Work<T>): Promise<T> {
    const call = this.#begin(what, options);
    try {
      if (!this.#breaker.admit(this.#dependencies.clock.monotonicMs())) throw this.#unavailable(what);
      call.limit.throwIfEnded();
      if (!this.#inflight.tryAcquire()) await this.#enqueue(call);
      try {
        const result = await call.run(work);
        this.#recordSuccess();
        return result;
      } finally {
        this.#inflight.release();
      }
    } catch (error) {
      work.abandon?.();
      throw explained(error, call, this.#waitReason());
    } finally {
      this.#end(call);
    }
  }

  /** Starts the timeout of a call. Call {@link #end} when it ends. */
  #begin(what: string, options: CallOptions): PersistentCall {
    checkFields(what, options, callRules, this.#dependencies.logger);
    const { timeoutMs = this.#options.timeoutMs, signal } = options;
    const limit = new CallLimit(this.#dependencies.clock, timeoutMs, signal);
    const call = new PersistentCall(what, this.#persistence, limit);
    if (this.#isClosed) limit.end(closed);
    this.#calls.add(call);
    return call;
  }

  #end(call: PersistentCall): void {
    call.limit.close();
    this.#calls.delete(call);
  }

  #unavailable(what: string): MetadataError {
    return new MetadataError(
      'METADATA_UNAVAILABLE',
      `${what} was not attempted: nothing has been committed for at least ${this.#options.breakerOpenAfterMs} ms${this.#waitReason()}`,
      { retriable: true },
    );
  }

  #waitReason(): string {
    const reason = this.#dependencies.explainWait?.() ?? '';
    return reason === '' ? '' : `; ${reason}`;
  }

  #recordSuccess(): void {
    if (this.#breaker.isOpen) this.#logger.info({}, 'metadata changes are committed again');
    this.#breaker.recordSuccess();
  }

  #recordFailure(error: Error): void {
    const wasOpen = this.#breaker.isOpen;
    this.#breaker.recordFailure(this.#dependencies.clock.monotonicMs());
    if (wasOpen || !this.#breaker.isOpen) return;
    this.#logger.warn(
      { err: error },
      `no metadata change was committed for ${this.#options.breakerOpenAfterMs} ms; check that a majority of the voters of the metadata quorum runs`,
    );
  }

  #onLeaderChange(status: LeaderStatus): void {
    if (status.leaderId === undefined) return;
    for (const wake of [...this.#wakers]) wake();
  }
}

/** The reason of calls that end because the store is closed. */
const closed = new Error('the metadata store is closed');

/** The error of a call that ended early. */
function explained(error: unknown, call: PersistentCall, waitReason: string): unknown {
  const { limit } = call;
  if (error === closed) return call.failure('METADATA_CLOSED', 'was aborted because the store is closed');
  if (limit.isExpired && error === limit.reason) {
    return call.failure('METADATA_TIMEOUT', `got no response within ${limit.timeoutMs} ms${waitReason}`);
  }
  return error;
}

/** Asserts that the result is for this kind of command. */
function resultOf<Kind extends CommandKind>(command: CommandOf<Kind>, result: CommandAnswer): CommandAnswer<Kind> {
  const kind = result.status === 'applied' ? result.result.kind : command.kind;
  assert(kind === command.kind, () => `a ${command.kind} has the result of a ${kind}`);
  return result as CommandAnswer<Kind>;
}

/**
 * Resolves when the same node has been leader in the same term for `forMs`. Rejects with the reason if the call ends
 * early.
 */
function stableLeader(proposer: Proposer, clock: Clock, forMs: number, call: CallLimit): Promise<LeaderStatus> {
  return call.wait<LeaderStatus>({
    begin: (resolve) => {
      let candidate: LeaderStatus | undefined;
      let timer: Timer | undefined;
      const stop = (): void => {
        timer?.cancel();
        stopListening();
      };
      const consider = (status: LeaderStatus): void => {
        if (candidate !== undefined && candidate.leaderId === status.leaderId && candidate.term === status.term) return;
        candidate = status;
        timer?.cancel();
        timer = status.leaderId === undefined ? undefined : clock.setTimer(forMs, () => settle(status));
      };
      const settle = (status: LeaderStatus): void => {
        stop();
        resolve(status);
      };
      const stopListening = proposer.onLeaderChange(consider);
      consider(proposer.leaderStatus());
      return stop;
    },
  });
}
