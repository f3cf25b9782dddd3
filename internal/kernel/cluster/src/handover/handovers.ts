import { awaitHandover, type PeerHandler, type PeerRpc, prepareHandover, readEpochEnds } from '@streambus/broker-api';
import type {
  CallOptions,
  CommandAnswer,
  MetadataCommand,
  MetadataStore,
  ProposeCommand,
  SingleCommand,
} from '@streambus/metadata';
import { type Clock, delay, fallbackTo, type Logger, type Timer } from '@streambus/runtime';
import { HandoverCall } from './handover-call.ts';
import { HandoverLeader, type PrepareRequest } from './handover-leader.ts';
import { HandoverProposal, type Urgency } from './handover-proposal.ts';
import { findLed, type LocalPartitions } from './led-partitions.ts';
import { LostContact } from './lost-contact.ts';
import { describeForcedMoves, findEpochEnds, logLostRecords } from './lost-records.ts';
import { leavingBroker, type Move, namedPartitions, partsOf } from './plan-moves.ts';

const retryAfterMs = 200;

/** An anticipated move that has not been proposed by then is called off. */
const anticipationMs = 5000;

/** Below the 30 seconds for which commands wait for a response. */
const operatorTimeoutMs = 28_000;

interface Undecided {
  readonly proposal: HandoverProposal;
  /** Lets the leaders go on. Call it when no command of the proposal can be committed any more. */
  readonly decide: () => void;
}

export interface HandoversDependencies {
  readonly nodeId: number;
  readonly session: { readonly incarnation: string };
  readonly store: Pick<MetadataStore, 'electPreferredLeaders' | 'read' | 'state' | 'subscribe'>;
  readonly partitions: LocalPartitions;
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * Moves leaderships without losing records that were acknowledged with `acks=1`. Every command of this broker passes
 * {@link submit}, so a planned move needs no code of its own:
 *
 * ```text
 * proposer                                   leader
 * tries the command on its state
 *                     PrepareHandover  ->    pauses writes, and treats acks=1 as acks=all
 *                                      <-    which followers have every acknowledged record
 * commits the command with the successors
 *                     AwaitHandover    ->    applies the outcome, and ends the pause
 * ```
 */
export class Handovers {
  readonly leader: HandoverLeader;
  readonly peerHandlers: readonly PeerHandler[];
  readonly #dependencies: HandoversDependencies & { readonly stopping: AbortSignal };
  readonly #stopping = new AbortController();
  readonly #lostContact: LostContact;
  readonly #prepare: HandoverCall<typeof prepareHandover>;
  readonly #outcome: HandoverCall<typeof awaitHandover>;
  /** The handovers that this broker has proposed. Each resolves when its command can no longer be committed. */
  readonly #undecided = new Map<string, Promise<void>>();
  /** By the broker that is expected to leave. */
  readonly #anticipated = new Map<number, Undecided & { readonly timer: Timer }>();
  /** The calls of {@link forOperator}, with the moves that were forced. */
  readonly #operatorCalls = new WeakMap<CallOptions, Move[]>();
  readonly #unsubscribe: () => void;
  #count = 0;
  #fencingCount = 0;
  /** Set when this broker shuts down. */
  #leaveByMs: number | undefined;

  constructor(given: HandoversDependencies) {
    const dependencies = { ...given, stopping: this.#stopping.signal };
    this.#dependencies = dependencies;
    const epochEnds = new HandoverCall(readEpochEnds, (request) => findEpochEnds(given, request), dependencies);
    this.#lostContact = new LostContact(given);
    this.leader = new HandoverLeader({
      ...dependencies,
      lostContact: this.#lostContact,
      awaitOutcome: (request) => this.#awaitOutcome(request),
      onAtRisk: (atRisk) => void logLostRecords(given, epochEnds, atRisk),
    });
    this.#prepare = new HandoverCall(prepareHandover, (request) => this.leader.prepare(request), dependencies);
    const whenDecided = async ({ handoverId }: { readonly handoverId: string }) => {
      await this.#undecided.get(handoverId);
      return { metadataVersion: given.store.state.version };
    };
    this.#outcome = new HandoverCall(awaitHandover, whenDecided, dependencies);
    this.peerHandlers = [this.#prepare.peerHandler, this.#outcome.peerHandler, epochEnds.peerHandler];
    this.#unsubscribe = given.store.subscribe(
      (_delta, { brokers }) => {
        if (brokers.get(given.nodeId)?.status === 'fenced') this.#fencingCount++;
      },
      { isFromNow: true },
    );
  }

  /** Proposes a command, with a handover if it can replace a running leader. */
  submit(command: MetadataCommand, options: CallOptions, propose: ProposeCommand): Promise<CommandAnswer> {
    const isPlanned = partsOf(command).some((part) => this.#isPlannedMove(part));
    return isPlanned ? this.#handOver(command, options, propose) : propose(command, options);
  }

  /**
   * Runs an operator's drain or demotion, whose commands must use the given options. They wait for followers as long as
   * the operator's request can.
   *
   * @returns a message if a move was forced
   */
  async forOperator(
    propose: (call: CallOptions) => Promise<unknown>,
    signal?: AbortSignal,
  ): Promise<string | undefined> {
    const call = { timeoutMs: operatorTimeoutMs, ...(signal && { signal }) };
    const forced: Move[] = [];
    this.#operatorCalls.set(call, forced);
    await propose(call);
    return describeForcedMoves(forced);
  }

  /** Call it when the broker has a lease from the controller. */
  watchContact(contact: { readonly isLost: boolean }): void {
    this.#lostContact.contact = contact;
  }

  /** Announces the shutdown. This broker's drain waits for followers until that monotonic time, and is then forced. */
  leaveBy(deadlineMs: number): void {
    this.#leaveByMs = deadlineMs;
  }

  /**
   * Begins the handover of a command that may follow soon, because a sick leader takes long to respond. That leader
   * does not pause, but treats `acks=1` as `acks=all` until a command moves its leaderships, or for five seconds.
   */
  anticipate(command: SingleCommand): void {
    const { nodeId, clock } = this.#dependencies;
    const brokerId = leavingBroker(command, nodeId);
    if (brokerId === undefined || this.#anticipated.has(brokerId) || this.#stopping.signal.aborted) return;
    const undecided = this.#open();
    const timer = clock.setTimer(anticipationMs, () => this.#take(brokerId)?.decide());
    this.#anticipated.set(brokerId, { ...undecided, timer });
    void this.#askUntilTaken(brokerId, undecided.proposal, command).catch(fallbackTo(undefined));
  }

  async #askUntilTaken(brokerId: number, proposal: HandoverProposal, command: SingleCommand): Promise<void> {
    const { clock, stopping } = this.#dependencies;
    while (this.#anticipated.get(brokerId)?.proposal === proposal && !proposal.isOutdated) {
      proposal.anticipate(command);
      await delay(clock, retryAfterMs, stopping);
    }
  }

  stop(): void {
    this.#unsubscribe();
    for (const { timer } of this.#anticipated.values()) timer.cancel();
    this.#stopping.abort(new Error('the broker is shutting down'));
  }

  #isPlannedMove(command: SingleCommand): boolean {
    const { nodeId, store, partitions } = this.#dependencies;
    if (command.kind !== 'changePartition')
      return leavingBroker(command, nodeId) !== undefined || namedPartitions(command, store.state).length > 0;
    if (command.leader !== undefined) return true;
    // A leader with a full disk leaves the ISR. One with a failed disk has stopped leading, and can hand over nothing.
    return leavesIsr(command, nodeId) && findLed(partitions, command) !== undefined;
  }

  #urgencyOf(command: MetadataCommand, options: CallOptions): Urgency {
    const { nodeId, store } = this.#dependencies;
    const forced = this.#operatorCalls.get(options);
    if (forced !== undefined)
      return {
        kind: 'requested',
        onForced: (moves) => {
          for (const move of moves) forced.push(move);
        },
      };
    if (command.kind === 'drainBroker' && command.brokerId === nodeId && this.#leaveByMs !== undefined)
      return { kind: 'urgent', notBeforeMs: this.#leaveByMs };
    const isUrgent = (part: SingleCommand): boolean => {
      if (part.kind !== 'updateBroker') return part.kind === 'fenceBroker' || leavesIsr(part, nodeId);
      // The controller repeats an operator's demotion for a restarted process.
      return (
        Boolean(part.demotion) &&
        ![...store.state.brokers.values()].some(({ demotion }) => demotion?.symptom === 'operator')
      );
    };
    return { kind: partsOf(command).some(isUrgent) ? 'urgent' : 'deferrable' };
  }

  async #handOver(command: MetadataCommand, options: CallOptions, propose: ProposeCommand): Promise<CommandAnswer> {
    const { nodeId } = this.#dependencies;
    const anticipated = partsOf(command).flatMap((part) => this.#take(leavingBroker(part, nodeId)) ?? []);
    const usable = anticipated.find((each) => !each.proposal.isOutdated);
    const unused = anticipated.filter((each) => each !== usable);
    const { proposal, decide } = usable ?? this.#open();
    try {
      return await proposal.run(command, options, this.#urgencyOf(command, options), propose);
    } finally {
      if (proposal.hasAsked && proposal.isInDoubt) void this.#commitMarker().then(decide, fallbackTo(undefined));
      else decide();
      for (const other of unused) other.decide();
    }
  }

  #open(): Undecided {
    const handoverId = `${this.#dependencies.session.incarnation}/${this.#count++}`;
    const proposal = new HandoverProposal(handoverId, {
      ...this.#dependencies,
      prepare: this.#prepare,
      countFencings: () => this.#fencingCount,
    });
    const { promise, resolve } = Promise.withResolvers<void>();
    const decide = (): void => {
      this.#undecided.delete(handoverId);
      resolve();
    };
    this.#undecided.set(handoverId, promise);
    return { proposal, decide };
  }

  #take(brokerId: number | undefined): Undecided | undefined {
    if (brokerId === undefined) return undefined;
    const anticipated = this.#anticipated.get(brokerId);
    this.#anticipated.delete(brokerId);
    anticipated?.timer.cancel();
    return anticipated;
  }

  async #awaitOutcome({ proposerId, handoverId, endsWithFencing }: PrepareRequest): Promise<number> {
    const { store, clock, stopping } = this.#dependencies;
    const isOver = (): boolean => {
      const proposer = store.state.brokers.get(proposerId);
      return proposer === undefined || (endsWithFencing && proposer.status === 'fenced');
    };
    for (;;) {
      const response = await this.#outcome.send({ brokerId: proposerId, handoverId });
      if (response !== undefined) return response.metadataVersion;
      if (isOver()) {
        // The local metadata may show a fencing from before the handover.
        await this.#commitMarker();
        if (isOver()) return store.state.version;
      }
      await delay(clock, retryAfterMs, stopping);
    }
  }

  /**
   * Commits an entry that changes nothing. A command that reached the metadata log earlier is then applied, or never
   * will be. A read barrier would not wait for entries that are not committed yet.
   */
  async #commitMarker(): Promise<void> {
    const { store, clock, stopping: signal } = this.#dependencies;
    while (!(await store.electPreferredLeaders({ partitions: [] }, { signal }).catch(fallbackTo(undefined))))
      await delay(clock, retryAfterMs, signal);
  }
}

function leavesIsr(command: SingleCommand, ownId: number): boolean {
  return command.kind === 'changePartition' && command.isr?.every(({ brokerId }) => brokerId !== ownId) === true;
}
