import type { prepareHandover } from '@streambus/broker-api';
import {
  type CallOptions,
  type CommandAnswer,
  type MetadataCommand,
  MetadataError,
  type MetadataStore,
  type ProposeCommand,
  type SingleCommand,
} from '@streambus/metadata';
import { type Clock, delay, fallbackTo, type Logger, StreamBusError, withDeadline } from '@streambus/runtime';
import { type Choice, chooseSuccessors, Reports, type Requested } from './choose-successors.ts';
import { type ConditionalCommand, withConditions } from './conditional-command.ts';
import { fencingGuard } from './fencing-guard.ts';
import type { HandoverCall } from './handover-call.ts';
import { keyOf, type Move, type MovePlan, partitionIn, planMoves } from './plan-moves.ts';

/** Longer than the default session timeout, so that a leader that never responds is fenced first. */
const maxWaitMs = 5000;

/** Longer than the default `replica.lag.time.max.ms`, after which a follower that is still behind has left the ISR. */
const maxReplicationWaitMs = 60_000;

/** The part of a call's timeout for which it waits for leaders and followers. The rest is for the commit. */
const waitShare = 3 / 4;

const checkEveryMs = 50;

/** When the time is up, conditions are renewed this often before the command goes without them. */
const maxLateConflicts = 3;

export interface HandoverProposalDependencies {
  readonly nodeId: number;
  readonly store: Pick<MetadataStore, 'read' | 'state'>;
  readonly prepare: Pick<HandoverCall<typeof prepareHandover>, 'send'>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly stopping: AbortSignal;
  /** How often this process has seen itself fenced. */
  readonly countFencings: () => number;
}

/** How long a move waits for followers that are behind, and what happens then. */
export type Urgency =
  /** The leader is sick or stops. The move is forced after the usual wait, and not before `notBeforeMs`. */
  | { readonly kind: 'urgent'; readonly notBeforeMs?: number }
  /** The move waits as long as the call's timeout allows. Then it is forced, and the caller is told. */
  | { readonly kind: 'requested'; readonly onForced: (moves: readonly Move[]) => void }
  /** The move waits as long, and is never forced: the call fails, and can be repeated. */
  | { readonly kind: 'deferrable' };

/** The proposer's side of one handover: it asks the leaders, and commits the command with the successors they allow. */
export class HandoverProposal {
  /** Whether any broker may be waiting for the outcome. */
  hasAsked = false;
  /** Whether a command was sent that may still be committed. */
  isInDoubt = false;
  readonly #handoverId: string;
  readonly #dependencies: HandoverProposalDependencies;
  readonly #reports = new Reports();
  readonly #requests = new Map<number, Promise<void>>();
  readonly #fencingCount: number;
  /** Whether the other brokers may stop waiting for the outcome when this one is fenced. */
  readonly #endsWithFencing: boolean;
  #needsGuard = false;
  #behind: readonly Move[] = [];
  #waitedMs = 0;
  #limitMs = maxWaitMs;
  #isTentative = true;

  constructor(handoverId: string, dependencies: HandoverProposalDependencies) {
    this.#handoverId = handoverId;
    this.#dependencies = dependencies;
    this.#fencingCount = dependencies.countFencings();
    this.#endsWithFencing = fencingGuard(dependencies.store.state, dependencies.nodeId) !== undefined;
  }

  /** Whether the reports are void, because leaders may acknowledge records alone again. */
  get isOutdated(): boolean {
    return this.#guards() === undefined;
  }

  /** Asks what {@link run} would have to ask for this command, without waiting for the responses. */
  anticipate(command: MetadataCommand): void {
    const { nodeId, store } = this.#dependencies;
    const plan = planMoves(store.state, command, nodeId);
    const { requests } = chooseSuccessors(plan, this.#reports);
    for (const [brokerId, partitions] of requests) this.#request(brokerId, plan, partitions);
  }

  async run(
    command: MetadataCommand,
    options: CallOptions,
    urgency: Urgency,
    propose: ProposeCommand,
  ): Promise<CommandAnswer> {
    this.#isTentative = false;
    const { store, clock, logger } = this.#dependencies;
    for (let lateConflicts = 0, isFresh = false; ;) {
      const { plan, choice, guards, isLate } = await this.#awaitSuccessors(command, options, urgency);
      const sinceMs = clock.monotonicMs();
      // No leader was asked about a refused command, so it is never proposed: a later state could accept it.
      if (plan.answer.status === 'refused') {
        if (isFresh) return plan.answer;
        await store.read({ ...this.#remaining(options), barrier: true });
        this.#waitedMs += clock.monotonicMs() - sinceMs;
        isFresh = true;
        continue;
      }
      const isConditional = lateConflicts < maxLateConflicts;
      const conditions = isConditional ? choice.conditions : [];
      const unsafe = isConditional
        ? choice.unsafe
        : choice.conditions.flatMap((each) => plan.moves.get(keyOf(each)) ?? []);
      if (urgency.kind === 'deferrable' && unsafe[0] !== undefined)
        throw notMoved(`no successor is known to have all acknowledged records of ${keyOf(unsafe[0])} yet`);
      const conditional = withConditions(command, plan, { conditions, omitted: choice.omitted }, guards);
      const answer = await this.#commit(conditional, options, propose);
      if (answer !== undefined) {
        if (urgency.kind === 'requested' && answer.status === 'applied') urgency.onForced(unsafe);
        if (choice.requests.size > 0)
          logger.info({ brokers: [...choice.requests.keys()] }, 'these brokers did not complete a handover in time');
        return answer;
      }
      this.#waitedMs += clock.monotonicMs() - sinceMs;
      if (isLate) lateConflicts++;
    }
  }

  /** Asks the leaders until the command is safe, or the time is up. */
  async #awaitSuccessors(command: MetadataCommand, options: CallOptions, urgency: Urgency) {
    const { nodeId, store, clock, stopping } = this.#dependencies;
    const maxMs = Math.min(maxReplicationWaitMs, waitShare * (options.timeoutMs ?? Number.POSITIVE_INFINITY));
    const notBeforeMs = (urgency.kind === 'urgent' ? urgency.notBeforeMs : undefined) ?? Number.NEGATIVE_INFINITY;
    let plan = planMoves(store.state, command, nodeId);
    const awaited = new Set<string>();
    for (;;) {
      if (plan.state !== store.state) plan = planMoves(store.state, command, nodeId);
      const guards = this.#guards();
      if (guards === undefined) throw notMoved(`broker ${nodeId} was fenced or fell out of sync during the handover`);
      const choice = chooseSuccessors(plan, this.#reports);
      if (urgency.kind !== 'urgent') this.#followReplication(plan, choice, urgency);
      const sinceMs = clock.monotonicMs();
      const isLate = (this.#waitedMs >= Math.min(maxMs, this.#limitMs) && sinceMs >= notBeforeMs) || stopping.aborted;
      for (const [brokerId, partitions] of choice.requests) this.#request(brokerId, plan, partitions);
      for (const move of choice.behind) awaited.add(keyOf(move));
      // A follower that was fenced during a shutdown's wait may return in time. Otherwise its partition goes offline.
      const isStranded =
        sinceMs < notBeforeMs && [...awaited].some((key) => plan.moves.get(key)?.successors.length === 0);
      if ((choice.requests.size === 0 && !isStranded) || isLate) return { plan, choice, guards, isLate };
      const responded = Promise.race(this.#requests.values());
      await withDeadline(responded, { clock, timeoutMs: checkEveryMs, signal: options.signal });
      // A pause of this process is not the leader's delay, whose response may be waiting in a socket.
      this.#waitedMs += Math.min(clock.monotonicMs() - sinceMs, 2 * checkEveryMs);
    }
  }

  /** Extends the wait while followers are behind, and reports partitions that a more urgent move has taken meanwhile. */
  #followReplication({ state }: MovePlan, { behind }: Choice, urgency: Urgency): void {
    if (urgency.kind === 'requested')
      urgency.onForced(
        this.#behind.filter((move) => (partitionIn(state, move)?.leader ?? move.leader) !== move.leader),
      );
    this.#behind = behind;
    if (behind.length > 0) this.#limitMs = this.#waitedMs + maxWaitMs;
  }

  /** The conditions under which the reports of other brokers hold; undefined if they no longer do. */
  #guards(): readonly SingleCommand[] | undefined {
    if (!this.#needsGuard) return [];
    const { nodeId, store, countFencings } = this.#dependencies;
    const guard = countFencings() === this.#fencingCount ? fencingGuard(store.state, nodeId) : undefined;
    return guard && [guard];
  }

  #request(brokerId: number, { leaving }: MovePlan, partitions: readonly Requested[]): void {
    if (this.#requests.has(brokerId)) return;
    this.hasAsked = true;
    this.#needsGuard ||= this.#endsWithFencing && brokerId !== this.#dependencies.nodeId;
    const responded = this.#prepare(brokerId, leaving.includes(brokerId), partitions).catch(fallbackTo(undefined));
    this.#requests.set(
      brokerId,
      responded.finally(() => this.#requests.delete(brokerId)),
    );
  }

  async #prepare(brokerId: number, isLeaving: boolean, partitions: readonly Requested[]): Promise<void> {
    const { nodeId: proposerId, store, prepare, clock, stopping: signal } = this.#dependencies;
    const nextMs = clock.monotonicMs() + checkEveryMs;
    const handover = {
      proposerId,
      handoverId: this.#handoverId,
      isTentative: this.#isTentative,
      endsWithFencing: this.#endsWithFencing,
    };
    const response = await prepare.send({ ...handover, brokerId, isLeaving, partitions });
    if (response !== undefined) {
      // The broker may lead partitions of which this one does not know yet.
      if (response.metadataVersion > store.state.version)
        await store.read({ barrier: true, signal }).catch(fallbackTo(undefined));
      this.#reports.add(brokerId, isLeaving, partitions, response);
    }
    // The response may come at once and change nothing, and the request is then repeated.
    if (response === undefined || response.isLeaving || response.unsettled.length > 0)
      await delay(clock, Math.max(0, nextMs - clock.monotonicMs()), signal);
  }

  #remaining(options: CallOptions): CallOptions {
    const { timeoutMs: totalMs } = options;
    const leftMs = totalMs && Math.ceil(Math.max(totalMs - this.#waitedMs, totalMs * (1 - waitShare)));
    return leftMs === undefined ? options : { ...options, timeoutMs: leftMs };
  }

  /** @returns undefined if a partition has changed meanwhile */
  async #commit(
    { command, earlier, unwrap }: ConditionalCommand,
    options: CallOptions,
    propose: ProposeCommand,
  ): Promise<CommandAnswer | undefined> {
    const call = this.#remaining(options);
    try {
      for (const each of earlier) if ((await propose(each, call)).status === 'refused') return undefined;
      return unwrap(await propose(command, call));
    } catch (thrown) {
      this.isInDoubt = !(thrown instanceof StreamBusError && thrown.outcome === 'rejected');
      throw thrown;
    }
  }
}

function notMoved(reason: string): MetadataError {
  return new MetadataError('METADATA_TIMEOUT', `no leader was moved: ${reason}`, {
    outcome: 'rejected',
    retriable: true,
  });
}
