import { noNode } from '@streambus/raft';
import { checkResult, is } from '@streambus/runtime';
import type { Asker, Transport } from '@streambus/transport';
import type { RaftNode } from '../api/raft-node.ts';
import { initialIndex } from '../membership/founding-guard.ts';
import type { OpenedStorage } from '../storage/replica-storage.ts';
import { Admissions } from './admissions.ts';
import { LostMembers } from './lost-members.ts';
import { type EnrollRequest, type EnrollResponse, wait } from './messages.ts';
import { certificateNamesOf, type EnrollmentDependencies, type EnrollmentSettings, redialMs } from './settings.ts';

const absenceElectionTimeouts = 3;

/** Responds to nodes whose directory is empty. */
export class Responder {
  readonly #settings: EnrollmentSettings;
  readonly #dependencies: EnrollmentDependencies;
  readonly #node: RaftNode;
  readonly #transport: Transport;
  readonly #lostMembers: LostMembers;
  /** Only on the leader. */
  #admissions: Admissions | undefined;

  constructor(
    settings: EnrollmentSettings,
    dependencies: EnrollmentDependencies,
    node: RaftNode,
    transport: Transport,
  ) {
    this.#settings = settings;
    this.#dependencies = dependencies;
    this.#node = node;
    this.#transport = transport;
    this.#lostMembers = new LostMembers(node);
    transport.subscribe({ onPeerUp: ({ id }) => this.#admissions?.onPeerUp(id) });
    node.subscribe(({ type }) => {
      if (type !== 'role') return;
      this.#admissions?.end();
      this.#admissions = undefined;
    });
  }

  /** @param storage - undefined while this node's directory is being opened */
  respond(request: EnrollRequest, asker: Asker, storage: OpenedStorage | 'empty' | undefined): EnrollResponse {
    const refusal = this.#authorize(request, asker);
    if (refusal !== undefined) return wait(refusal);
    if (storage === 'empty') return { type: 'new', voters: this.#settings.members };
    const { from } = request;
    const { phase, role, leader, lastIndex, members } = this.#node.status();
    if (storage === undefined || (phase !== 'running' && phase !== 'full')) return wait(`its phase is ${phase}`);
    if (this.#transport.connectedPeers().some(({ id }) => id === from)) {
      this.#lostMembers.forget(from);
      return { type: 'occupied' };
    }
    void this.#lostMembers.remember(request);
    if (role === 'leader') return this.#admit(request);
    const address = members.addresses?.[leader];
    if (leader !== noNode && address !== undefined) return { type: 'redirect', id: leader, address };
    const { firstVoters, knownPeers } = storage;
    if (firstVoters.length === 0 || lastIndex > initialIndex)
      return wait('it belongs to a cluster, and knows no leader');
    // The lost directory may have voted in the first election.
    if (knownPeers.storageIdOf(from) !== undefined)
      return wait(`it has no entries, and knows node ${from} with another directory`);
    return { type: 'new', voters: firstVoters };
  }

  /** Makes the checks of a handshake, which a one-off request does not have. @returns the reason for a refusal */
  #authorize(request: EnrollRequest, { names }: Asker): string | undefined {
    const { clusterId, from, to } = request;
    const { tls, peers, admitsUnknown, nodeId: self } = this.#settings;
    if (clusterId !== this.#settings.clusterId) return 'it has another clusterId';
    if (to !== self || from === self) return `its address leads to node ${self}`;
    if (tls !== undefined && (tls.use !== 'preferred' || names.length > 0)) {
      const required = certificateNamesOf(tls, from);
      if (!required.some((name) => names.includes(name)))
        return `it requires a certificate with the name ${required.join(' or ')}`;
    }
    // `peers` may still list a removed node, so it is enough for a response, but not for an admission.
    if (this.#lostMembers.includes(request) || (from in peers && this.#node.status().role !== 'leader'))
      return undefined;
    const isAdmitted = checkResult('admitsUnknown', admitsUnknown({ id: from, isReferred: false }), is.boolean);
    return isAdmitted
      ? undefined
      : `its admitsUnknown refuses node ${from}, which is not a member (add it as a learner)`;
  }

  #admit(request: EnrollRequest): EnrollResponse {
    const { electionTimeoutTicks, tickIntervalMs } = this.#settings;
    const { clock, logger } = this.#dependencies;
    const absenceMs = Math.max(redialMs, absenceElectionTimeouts * electionTimeoutTicks * tickIntervalMs);
    this.#admissions ??= new Admissions({ node: this.#node, absenceMs, clock, logger });
    return this.#admissions.respond(request);
  }
}
