import { apis, type DescribeGroupsResponse, errorCodes, type JoinGroupResponse } from '@streambus/kafka';
import type { CallOptions, ClusterLink, Target } from '../../cluster/cluster-link.ts';
import type { ConnectionId } from '../../cluster/connections.ts';
import { protocolError } from '../../support/errors/protocol-error.ts';
import { sendLeave } from './send-leave.ts';

export interface ClassicSettings {
  readonly groupId: string;
  readonly instanceId: string | null;
  readonly sessionTimeoutMs: number;
  readonly rebalanceTimeoutMs: number;
}

/** A member's contribution to one rebalance. */
export interface RebalanceInput {
  /** The names of its assignors, each with the encoded subscription. */
  readonly protocols: readonly { readonly name: string; readonly metadata: Uint8Array }[];
  /** Computes the encoded assignment of each member. Called only on the group leader. */
  assign(joined: JoinGroupResponse): Promise<readonly { readonly memberId: string; readonly assignment: Uint8Array }[]>;
  /** Prevents further JoinGroup requests, which would add a member that has left. */
  readonly signal?: AbortSignal | undefined;
}

export interface RebalanceResult {
  readonly joined: JoinGroupResponse;
  /** The encoded assignment of this member. */
  readonly assignment: Uint8Array;
}

const protocolType = 'consumer';

/**
 * The requests and the identity of one member in the classic group protocol. The caller decides when to send them, and
 * retries them.
 */
export class ClassicProtocol {
  readonly #link: ClusterLink;
  readonly #connectionId: ConnectionId;
  readonly #settings: ClassicSettings;
  readonly #coordinator: Target;
  #memberId = '';
  #generation = -1;

  constructor(link: ClusterLink, connectionId: ConnectionId, settings: ClassicSettings) {
    this.#link = link;
    this.#connectionId = connectionId;
    this.#settings = settings;
    this.#coordinator = { coordinator: 'group', key: settings.groupId };
  }

  /** The generation is that of the last completed rebalance. */
  get identity(): { readonly memberId: string; readonly generation: number } {
    return { memberId: this.#memberId, generation: this.#generation };
  }

  /** Sends JoinGroup and SyncGroup. @throws ClientError */
  async rebalance(input: RebalanceInput): Promise<RebalanceResult> {
    const joined = await this.#join(input);
    const { generationId, memberId, protocolName } = joined;
    const assignments = joined.leader === memberId && !joined.skipAssignment ? await input.assign(joined) : [];
    const { groupId, instanceId: groupInstanceId } = this.#settings;
    const request = { groupId, generationId, memberId, groupInstanceId, protocolType, protocolName, assignments };
    const response = await this.#link.call(this.#coordinator, apis.syncGroup, request, this.#rebalanceOptions);
    this.#throwOnError(response.errorCode);
    this.#generation = generationId;
    return { joined, assignment: response.assignment };
  }

  /** @throws ClientError */
  async heartbeat(connectionId: ConnectionId = this.#connectionId): Promise<void> {
    const { groupId, instanceId: groupInstanceId } = this.#settings;
    const request = { groupId, memberId: this.#memberId, generationId: this.#generation, groupInstanceId };
    const { errorCode } = await this.#link.call(this.#coordinator, apis.heartbeat, request, { connectionId });
    this.#throwOnError(errorCode);
  }

  /** @throws ClientError */
  async describe(): Promise<DescribeGroupsResponse['groups'][number] | undefined> {
    const request = { groups: [this.#settings.groupId], includeAuthorizedOperations: false };
    const [group] = (await this.#link.call(this.#coordinator, apis.describeGroups, request)).groups;
    this.#throwOnError(group?.errorCode ?? 0);
    return group;
  }

  /** Leaves the group, so that the other members need not wait for the session timeout. Never rejects. */
  async leave(): Promise<void> {
    const { groupId, instanceId } = this.#settings;
    const memberId = this.#memberId;
    // A static member keeps its partitions until its session expires, so that it can restart without a rebalance.
    if (memberId === '' || instanceId !== null) return;
    const request = (version: number) => (version >= 3 ? { groupId, members: [{ memberId }] } : { groupId, memberId });
    await sendLeave(this.#link, groupId, () => this.#link.call(this.#coordinator, apis.leaveGroup, request));
  }

  /** Call this when the member has lost its partitions. */
  forgetGeneration(): void {
    this.#generation = -1;
  }

  /** Call this when the group has removed the member. It gets a new id when it rejoins. */
  forgetMember(): void {
    this.#memberId = '';
    this.#generation = -1;
  }

  /** The coordinator responds only when all members have joined. */
  get #rebalanceOptions(): CallOptions {
    return {
      connectionId: this.#connectionId,
      timeoutMs: this.#settings.rebalanceTimeoutMs + this.#link.settings.requestTimeoutMs,
    };
  }

  async #join(input: RebalanceInput): Promise<JoinGroupResponse> {
    input.signal?.throwIfAborted();
    const { groupId, instanceId, sessionTimeoutMs, rebalanceTimeoutMs } = this.#settings;
    const request = {
      groupId,
      sessionTimeoutMs,
      rebalanceTimeoutMs,
      memberId: this.#memberId,
      groupInstanceId: instanceId,
      protocolType,
      protocols: input.protocols,
    };
    const response = await this.#link.call(this.#coordinator, apis.joinGroup, request, this.#rebalanceOptions);
    this.#memberId = response.memberId || this.#memberId;
    // The coordinator assigns a member id first, so that a lost response leaves no orphaned member (KIP-394).
    if (response.errorCode === errorCodes.MEMBER_ID_REQUIRED) return this.#join(input);
    this.#throwOnError(response.errorCode);
    return response;
  }

  #throwOnError(errorCode: number): void {
    if (errorCode !== 0) throw protocolError(`cannot take part in the group ${this.#settings.groupId}`, errorCode);
  }
}
