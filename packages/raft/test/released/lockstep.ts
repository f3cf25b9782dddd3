import { InvariantError, type Random } from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';
import {
  type ConfChange,
  type ConfChangeV2,
  type ConfState,
  isRaftError,
  type LogIndex,
  logIndex,
  noLimit,
  type Raft,
  type RaftDependencies,
  type RaftError,
  type RaftOptions,
  type Ready,
  type Status,
  type Storage,
} from '../../src/index.ts';
import { type Call, Difference, describeDifference } from './difference.ts';
import { type Equality, sameConfState, sameReady, sameStatus } from './equality.ts';
import type { Features } from './features.ts';
import {
  changesBehindSnapshot,
  dropsMembershipChange,
  endsTransferWhileJoint,
  forwardsTransferToNoNode,
  isReadRequest,
  leadsAnotherSoleVoter,
  mayCampaign,
  provenCommit,
  withOpenWindow,
  withSyncedSnapshot,
} from './known-differences.ts';

export type CreateRaft = (options: RaftOptions, dependencies: RaftDependencies) => Raft;

export interface Comparison {
  readonly released: CreateRaft;
  readonly current: CreateRaft;
  readonly features: Features;
  /** How many calls the report of a difference shows. Default 15. */
  readonly shownCalls?: number;
}

/** What the nodes of one schedule share. */
export interface Run {
  readonly comparison: Comparison;
  readonly seed: number;
  readonly random: Random;
  steps: number;
}

/** The methods that change a core. The others are compared after every call. */
export type Method = Exclude<
  keyof Raft,
  'id' | 'role' | 'term' | 'leader' | 'commit' | 'lastIndex' | 'hasReady' | 'status'
>;

/**
 * The node has to stop: both cores have thrown `InvariantError`, as they may after entries were lost, or the call has
 * reached a known difference.
 */
export class Halt extends Error {}

/** Gives the same numbers to both cores, and records what each of them asks for. */
class RecordingRandom implements Random {
  draws = '';
  readonly #random: Random;

  constructor(seed: number) {
    this.#random = createSeededRandom(seed);
  }

  below(bound: number): number {
    this.draws += `below(${bound}) `;
    return this.#random.below(bound);
  }

  uint32(): number {
    this.draws += 'uint32() ';
    return this.#random.uint32();
  }

  bytes(length: number): Uint8Array {
    this.draws += `bytes(${length}) `;
    return this.#random.bytes(length);
  }
}

function attempt(action: () => unknown): unknown {
  try {
    return action();
  } catch (error) {
    return error;
  }
}

function invoke(raft: Raft, method: Method, args: readonly unknown[]): unknown {
  try {
    return Reflect.apply(raft[method], raft, args);
  } catch (error) {
    return error;
  }
}

/** The wording of an error may change. */
function sameError(a: unknown, b: unknown): boolean {
  if (!(a instanceof Error && b instanceof Error)) return false;
  const [left, right] = [a as RaftError, b as RaftError];
  return left.name === right.name && left.code === right.code && left.retriable === right.retriable;
}

function gettersOf({ id, role, term, leader, commit, lastIndex }: Raft): object {
  return { id, role, term, leader, commit, lastIndex };
}

function sameGetters(a: Raft, b: Raft): boolean {
  return (
    a.id === b.id &&
    a.role === b.role &&
    a.term === b.term &&
    a.leader === b.leader &&
    a.commit === b.commit &&
    a.lastIndex === b.lastIndex
  );
}

/**
 * The released core and the current one, as one node from its start until it stops. Both read the same storage and get
 * every call. The caller continues with the results of the released core.
 *
 * Every method throws {@link Difference} if the results, the random draws or the visible state differ.
 */
export class Lockstep {
  readonly #run: Run;
  readonly #options: RaftOptions;
  readonly #storage: Storage;
  readonly #calls: Call[] = [];
  readonly #releasedRandom: RecordingRandom;
  readonly #currentRandom: RecordingRandom;
  readonly #released: Raft;
  readonly #current: Raft;
  readonly #provenCommit: LogIndex | undefined;
  #status: Status;
  #hasReady = false;
  #wasAskedToRead = false;
  #lastReadies: readonly [Ready, Ready] | undefined;

  /** @throws Halt if both cores refuse to start */
  constructor(run: Run, options: RaftOptions, storage: Storage) {
    this.#run = run;
    this.#options = options;
    this.#storage = storage;
    const seed = run.random.uint32();
    this.#releasedRandom = new RecordingRandom(seed);
    this.#currentRandom = new RecordingRandom(seed);
    const call = this.#record('createRaft', []);
    const released = attempt(() =>
      run.comparison.released(withOpenWindow(options), { storage, random: this.#releasedRandom }),
    );
    const current = attempt(() => run.comparison.current(options, { storage, random: this.#currentRandom }));
    if (this.#compareErrors(call, released, current)) throw new Halt();
    this.#released = released as Raft;
    this.#current = current as Raft;
    this.#status = this.#compareState();
    this.#provenCommit = provenCommit(options, storage, this.#status);
  }

  /** As of the last call. */
  get status(): Status {
    return this.#status;
  }

  get hasReady(): boolean {
    return this.#hasReady;
  }

  /** Calls a method without a result. A refusal by both cores is not an error. */
  call<M extends Exclude<Method, 'ready' | 'applyConfChange'>>(method: M, ...args: Parameters<Raft[M]>): void {
    this.#both(method, args, Object.is);
  }

  /** Makes a call that breaks the rules of the interface. It must be refused, and leave the core usable. */
  misuse(method: Method, ...args: unknown[]): void {
    const call = this.#record(method, args);
    const [released, current] = [invoke(this.#released, method, args), invoke(this.#current, method, args)];
    if (!this.#compareErrors(call, released, current)) this.#differ('accepting a wrong call', released, current);
    this.#status = this.#compareState();
  }

  ready(): Ready {
    // The caller may still be working on the previous batch, so a core must not reuse its arrays.
    const last = this.#lastReadies;
    if (last !== undefined && !sameReady(withSyncedSnapshot(last[0]), last[1]))
      this.#differ('an earlier Ready, which changed', ...last);
    const ready = this.#both<Ready>('ready', [], (released, current) => {
      this.#lastReadies = [released, current];
      return sameReady(withSyncedSnapshot(released), current);
    });
    if (ready === undefined) throw new Halt();
    this.#run.comparison.features.countReady(ready);
    return ready;
  }

  /** Returns undefined if the change is refused. */
  applyConfChange(change: ConfChange | ConfChangeV2): ConfState | undefined {
    return this.#both('applyConfChange', [change], sameConfState);
  }

  #both<T>(method: Method, args: readonly unknown[], same: Equality<T>): T | undefined {
    if (changesBehindSnapshot(method, this.#status, this.#storage)) this.#haltAt('change behind a snapshot');
    const call = this.#record(method, args);
    const released = invoke(this.#released, method, args);
    const current = invoke(this.#current, method, args);
    const refused = this.#compareErrors(call, released, current);
    // The state of a core is undefined after a broken invariant.
    if (refused && released instanceof InvariantError) throw new Halt();
    if (!refused && !same(released as T, current as T)) this.#differ(`the result of ${method}`, released, current);
    if (!refused && this.#mayServeReadDifferently(method, args)) this.#haltAt('read on a removed leader');
    if (forwardsTransferToNoNode(method, args, this.#status)) this.#haltAt('transfer to node 0');
    if (this.#hasRecoveredCommit(method, args)) this.#haltAt('commit index recovered');
    if (this.#hasProposedLeave(method)) this.#haltAt('joint membership left after a transfer');
    const before = this.#status;
    this.#status = this.#compareState();
    this.#run.comparison.features.countChange(method, before, this.#status);
    if (dropsMembershipChange(method, args, released)) this.#haltAt('dropped membership change');
    return refused ? undefined : (released as T);
  }

  /** A leader serves a read when it arrives, or, if it was deferred, when the commit index rises. */
  #mayServeReadDifferently(method: Method, args: readonly unknown[]): boolean {
    const isRead = isReadRequest(method, args);
    this.#wasAskedToRead ||= isRead;
    const mayServeRead = isRead || (this.#wasAskedToRead && this.#released.commit > this.#status.hardState.commit);
    return mayServeRead && leadsAnotherSoleVoter(this.#released.status());
  }

  #hasRecoveredCommit(method: Method, args: readonly unknown[]): boolean {
    const { commit } = this.#current;
    return commit === this.#provenCommit && commit > this.#released.commit && mayCampaign(method, args);
  }

  #hasProposedLeave(method: Method): boolean {
    if (this.#current.lastIndex !== this.#released.lastIndex + 1) return false;
    return endsTransferWhileJoint(method, this.#status, this.#released.status());
  }

  #haltAt(knownDifference: string): never {
    this.#run.comparison.features.count(`known difference: ${knownDifference}`);
    throw new Halt();
  }

  #record(method: Method | 'createRaft', args: readonly unknown[]): Call {
    const call = { step: ++this.#run.steps, method, args, result: undefined };
    this.#calls.push(call);
    this.#run.comparison.features.count(method);
    return call;
  }

  /** Returns whether both calls have thrown. */
  #compareErrors(call: Call, released: unknown, current: unknown): boolean {
    const hasThrown = released instanceof Error;
    if (hasThrown || call.method !== 'createRaft') call.result = released;
    if (!hasThrown && !(current instanceof Error)) return false;
    if (!sameError(released, current)) this.#differ(`the error of ${call.method}`, released, current);
    const { code, name } = released as RaftError;
    this.#run.comparison.features.count(isRaftError(released, code) ? code : (name as 'TypeError' | 'InvariantError'));
    return true;
  }

  #compareState(): Status {
    const released = this.#released;
    const current = this.#current;
    const status = released.status();
    const currentStatus = attempt(() => current.status());
    if (currentStatus instanceof Error || !sameStatus(status, currentStatus as Status)) {
      this.#differ('status()', status, currentStatus);
    }
    if (!sameGetters(released, current)) this.#differ('the getters', gettersOf(released), gettersOf(current));
    this.#hasReady = released.hasReady();
    const hasReady = attempt(() => current.hasReady());
    if (this.#hasReady !== hasReady) this.#differ('hasReady()', this.#hasReady, hasReady);
    const { draws } = this.#releasedRandom;
    if (draws !== this.#currentRandom.draws) this.#differ('the random draws', draws, this.#currentRandom.draws);
    this.#releasedRandom.draws = '';
    this.#currentRandom.draws = '';
    return status;
  }

  #differ(subject: string, released: unknown, current: unknown): never {
    const { seed, comparison } = this.#run;
    const storage = this.#storage;
    const [firstIndex, lastIndex] = [storage.firstIndex(), storage.lastIndex()];
    const terms = storage.entries(firstIndex, logIndex(lastIndex + 1), noLimit).map(({ term }) => term);
    const stored = { ...storage.initialState(), firstIndex, lastIndex, terms };
    const setting = { options: this.#options, stored, statusBefore: this.#status };
    const calls = this.#calls.slice(-(comparison.shownCalls ?? 15));
    const report = describeDifference({ seed, node: this.#options.id, subject, setting, calls, released, current });
    throw new Difference(report, current instanceof Error ? { cause: current } : {});
  }
}
