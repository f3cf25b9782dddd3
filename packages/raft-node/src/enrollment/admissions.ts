import { namesMember, nodeId } from '@streambus/raft';
import { assert, type Clock, type Logger, reportIfProgrammingError, toError } from '@streambus/runtime';
import type { RaftNode } from '../api/raft-node.ts';
import type { Admission } from '../storage/identity.ts';
import { type EnrollRequest, type EnrollResponse, wait } from './messages.ts';

export interface AdmissionsDependencies {
  readonly node: RaftNode;
  /** How long a member must stay disconnected before it is replaced. */
  readonly absenceMs: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** What a leader knows of an id for which a node has asked. */
type Application =
  | { readonly state: 'waiting'; readonly sinceMs: number; readonly problem?: string }
  | { readonly state: 'admitted'; readonly sinceMs: number; readonly run: string; readonly admission: Admission };

/** The leader's side of enrollment, for one term. It adds nodes as learners, one at a time. */
export class Admissions {
  readonly #parts: AdmissionsDependencies;
  readonly #applications = new Map<number, Application>();
  readonly #ended = new AbortController();
  #admitting: number | undefined;

  constructor(parts: AdmissionsDependencies) {
    this.#parts = parts;
  }

  /** Responds at once, to a node whose id is not connected. The result of a membership change goes to a later request. */
  respond(request: EnrollRequest): EnrollResponse {
    const { node, clock, absenceMs } = this.#parts;
    const { from, run, isVacant } = request;
    assert(!this.#ended.signal.aborted, 'admissions outlast their term');
    const isMember = namesMember(node.status().members, nodeId(from));
    const known = this.#applications.get(from);
    if (known?.state === 'admitted' && known.run === run && isMember) {
      return { type: 'admitted', ...known.admission };
    }
    // The sender says this only once, so it counts during another admission too.
    if (!isVacant && known?.state === 'waiting') this.#applications.delete(from);
    if (this.#admitting !== undefined) return wait(`it is adding node ${this.#admitting}`);
    const nowMs = clock.monotonicMs();
    // Otherwise two processes with one id would discard each other's admissions for ever.
    if (known?.state === 'admitted' && nowMs - known.sinceMs < absenceMs)
      return wait(`it has just admitted another process as node ${from}`);
    const application: Application =
      known?.state === 'waiting' && isVacant ? known : { state: 'waiting', sinceMs: nowMs };
    this.#applications.set(from, application);
    const mayReplace = nowMs - application.sinceMs >= absenceMs;
    if (!isVacant || (isMember && !mayReplace)) return wait(`it checks that no other node ${from} is running`);
    void this.#tryToAdmit(request, application, isMember);
    return wait(application.problem ?? `it is adding node ${from}`);
  }

  /** A node with this id runs, so its absence begins again. */
  onPeerUp(id: number): void {
    this.#applications.delete(id);
  }

  /** A removal must not be forwarded to the next leader, which may have admitted the node by then. */
  end(): void {
    this.#ended.abort();
  }

  async #tryToAdmit(
    request: EnrollRequest,
    application: Extract<Application, { readonly state: 'waiting' }>,
    isMember: boolean,
  ): Promise<void> {
    const { from, run } = request;
    const isAbsent = (): boolean => this.#applications.get(from) === application;
    assert(this.#admitting === undefined, 'two nodes are admitted at once');
    this.#admitting = from;
    try {
      const admission = await this.#admit(request, isAbsent, isMember);
      if (admission !== undefined && isAbsent())
        this.#applications.set(from, { state: 'admitted', sinceMs: this.#parts.clock.monotonicMs(), run, admission });
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      if (isAbsent()) this.#applications.set(from, { ...application, problem: toError(thrown).message });
    } finally {
      this.#admitting = undefined;
    }
  }

  async #admit(
    { from: id, address }: EnrollRequest,
    isAbsent: () => boolean,
    isMember: boolean,
  ): Promise<Admission | undefined> {
    const { node, logger } = this.#parts;
    const { signal } = this.#ended;
    await node.readBarrier({ signal });
    const { nodeId: self, members, term, applied } = node.status();
    assert(id !== self, 'a leader replaces itself');
    // The request was authorized, and its wait was chosen, by a membership that may have been out of date.
    if (namesMember(members, nodeId(id)) !== isMember) return undefined;
    if (isMember) {
      if (!isAbsent()) return undefined;
      // A learner is removed too, because that discards what the leader believes it has stored.
      await node.changeMembership([{ type: 'remove', id }], { signal });
      logger.warn({ peer: id, address }, `node ${id} has lost its directory, and is added again as a learner`);
    }
    let index: number | undefined;
    const unsubscribe = node.subscribe((event) => {
      if (event.type === 'membership' && event.members.learners.includes(nodeId(id))) index ??= event.index;
    });
    try {
      await node.changeMembership([{ type: 'addLearner', id, address }], { signal });
    } finally {
      unsubscribe();
    }
    assert(index === undefined || index > applied, 'an admission reuses an earlier entry');
    return index === undefined ? undefined : { index, term };
  }
}

/** Whether a leader's reason to wait is a step of an admission, and no refusal. Older leaders send the same texts. */
export function isAdmitting(reason: string): boolean {
  return /^it (is adding node|has just admitted|checks that no other node) /.test(reason);
}
