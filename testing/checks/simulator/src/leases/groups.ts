import { topicId } from '@streambus/client/simulation';
import { type Api, apis, errorCodes, type RequestOf } from '@streambus/kafka';
import type { Clock, Timer } from '@streambus/runtime';

/** The client's session timeout. The adapter is given the same. */
export const sessionMs = 45_000;
export const partitions: readonly number[] = [0, 1];

interface Member {
  readonly id: string;
  readonly clientId: string;
  session: Timer | undefined;
}

/** The members of one consumer group, and which of them owns each partition. */
export abstract class Group {
  abstract readonly apis: readonly Api[];
  protected readonly clock: Clock;
  protected readonly members = new Map<string, Member>();
  /** The member to which each partition was last assigned. */
  protected readonly owners = new Map<number, string>();
  protected generation = 1;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  abstract respond(api: Api, request: unknown, clientId: string): object | Promise<object>;
  protected abstract checkGeneration(memberId: string, generation: number): number;
  protected abstract onRemoved(memberId: string): void;

  /** The client id of a partition's owner; undefined while any member could get it. */
  ownerOf(partition: number): string | undefined {
    return this.members.get(this.owners.get(partition) ?? '')?.clientId;
  }

  /** @returns the error code for a request of a member */
  check(memberId: string, generation: number): number {
    if (!this.members.has(memberId)) return errorCodes.UNKNOWN_MEMBER_ID;
    return this.checkGeneration(memberId, generation);
  }

  /** Adds a member, or renews its session. */
  protected renew(id: string, clientId: string): Member {
    const member = this.members.get(id) ?? { id, clientId, session: undefined };
    member.session?.cancel();
    member.session = this.clock.setTimer(sessionMs, () => this.remove(id));
    this.members.set(id, member);
    return member;
  }

  protected remove(id: string): void {
    this.members.get(id)?.session?.cancel();
    if (this.members.delete(id)) this.onRemoved(id);
  }
}

/** A group of KIP-848, whose oldest member gets all partitions. */
export class ModernGroup extends Group {
  readonly apis: readonly Api[] = [apis.consumerGroupHeartbeat];
  /** By member id. Each join gets a new one, which fences earlier commits. */
  readonly #epochs = new Map<string, number>();

  respond(_api: Api, request: unknown, clientId: string): object {
    const { memberId, memberEpoch, subscribedTopicNames } = request as RequestOf<typeof apis.consumerGroupHeartbeat>;
    if (memberEpoch === 0) this.#epochs.set(memberId, ++this.generation);
    const epoch = this.#epochs.get(memberId) ?? 0;
    const response = { errorCode: 0, memberId, memberEpoch: epoch, heartbeatIntervalMs: 5000, assignment: null };
    if (memberEpoch < 0) {
      this.remove(memberId);
      return response;
    }
    if (memberEpoch > 0 && !this.members.has(memberId)) return { ...response, errorCode: errorCodes.UNKNOWN_MEMBER_ID };
    this.renew(memberId, clientId);
    const isOldest = this.members.keys().next().value === memberId;
    const hasChanged = isOldest && this.owners.get(0) !== memberId;
    if (isOldest) for (const partition of partitions) this.owners.set(partition, memberId);
    if (!hasChanged && subscribedTopicNames === null) return response;
    return { ...response, assignment: { topicPartitions: isOldest ? [{ topicId, partitions }] : [] } };
  }

  protected checkGeneration(memberId: string, epoch: number): number {
    return epoch === this.#epochs.get(memberId) ? 0 : errorCodes.STALE_MEMBER_EPOCH;
  }

  protected onRemoved(memberId: string): void {
    if (this.owners.get(0) === memberId) this.owners.clear();
  }
}

type JoinRequest = RequestOf<typeof apis.joinGroup>;
type SyncRequest = RequestOf<typeof apis.syncGroup>;
type Respond = (response: object) => void;

/** How long the coordinator takes to store an assignment. It refuses commits meanwhile, which runs must often meet. */
const storeMs = 1000;

const noAssignment = new Uint8Array();
const notJoined = { generationId: -1, protocolType: null, protocolName: '', leader: '', members: [] };

/** A group of the classic protocol, whose leader assigns the partitions. No member takes a rebalance timeout to rejoin. */
export class ClassicGroup extends Group {
  readonly apis: readonly Api[] = [apis.joinGroup, apis.syncGroup, apis.heartbeat, apis.leaveGroup];
  #state: 'joining' | 'syncing' | 'stable' = 'stable';
  readonly #joins = new Map<string, { readonly request: JoinRequest; readonly respond: Respond }>();
  readonly #syncs = new Map<string, Respond>();
  #assignments: SyncRequest['assignments'] = [];
  #issuedIds = 0;
  /** The ids that have not joined yet (KIP-394). */
  readonly #pendingIds = new Set<string>();

  respond(api: Api, request: unknown, clientId: string): object | Promise<object> {
    if (api === apis.joinGroup) return new Promise((respond) => this.#join(request as JoinRequest, clientId, respond));
    if (api === apis.leaveGroup) {
      for (const { memberId } of (request as RequestOf<typeof apis.leaveGroup>).members) this.remove(memberId);
      return { errorCode: 0, members: [] };
    }
    const { memberId, generationId } = request as SyncRequest;
    const refusal = super.check(memberId, generationId);
    if (refusal === 0) this.#renewUnlessWaiting(memberId, clientId);
    const errorCode = refusal || (this.#state === 'joining' ? errorCodes.REBALANCE_IN_PROGRESS : 0);
    if (api === apis.heartbeat || errorCode !== 0) return { errorCode, assignment: noAssignment };
    return new Promise((respond) => this.#sync(request as SyncRequest, respond));
  }

  override check(memberId: string, generation: number): number {
    return super.check(memberId, generation) || (this.#state === 'syncing' ? errorCodes.REBALANCE_IN_PROGRESS : 0);
  }

  protected checkGeneration(_memberId: string, generation: number): number {
    return generation === this.generation ? 0 : errorCodes.ILLEGAL_GENERATION;
  }

  protected onRemoved(memberId: string): void {
    this.#joins.get(memberId)?.respond({ ...notJoined, memberId, errorCode: errorCodes.UNKNOWN_MEMBER_ID });
    this.#joins.delete(memberId);
    this.#rebalance();
  }

  /** As in Kafka, a session does not expire while its member waits for the others. */
  #renewUnlessWaiting(memberId: string, clientId: string): void {
    const { session } = this.renew(memberId, clientId);
    if (this.#joins.has(memberId) || this.#syncs.has(memberId)) session?.cancel();
  }

  #join(request: JoinRequest, clientId: string, respond: Respond): void {
    const { memberId } = request;
    if (memberId === '') {
      const issued = `${clientId}-${++this.#issuedIds}`;
      this.#pendingIds.add(issued);
      respond({ ...notJoined, memberId: issued, errorCode: errorCodes.MEMBER_ID_REQUIRED });
    } else if (this.#pendingIds.delete(memberId) || this.members.has(memberId)) {
      this.#joins.get(memberId)?.respond({ ...notJoined, memberId, errorCode: errorCodes.REBALANCE_IN_PROGRESS });
      this.#joins.set(memberId, { request, respond });
      this.#renewUnlessWaiting(memberId, clientId);
      this.#rebalance();
    } else respond({ ...notJoined, memberId, errorCode: errorCodes.UNKNOWN_MEMBER_ID });
  }

  #rebalance(): void {
    this.#state = 'joining';
    this.#endSyncs(errorCodes.REBALANCE_IN_PROGRESS);
    if (this.#joins.size < this.members.size) return;
    this.#state = 'syncing';
    const generationId = ++this.generation;
    const [leader] = this.members.keys();
    const joins = [...this.#joins];
    this.#joins.clear();
    const all = joins.map(([memberId, { request }]) => ({ memberId, metadata: request.protocols[0]?.metadata }));
    for (const [memberId, { request, respond }] of joins) {
      const protocol = { protocolType: request.protocolType, protocolName: request.protocols[0]?.name };
      respond({ errorCode: 0, generationId, ...protocol, leader, memberId, members: memberId === leader ? all : [] });
      this.#renewUnlessWaiting(memberId, '');
    }
  }

  #sync({ memberId, assignments }: SyncRequest, respond: Respond): void {
    this.#syncs.set(memberId, respond);
    this.#renewUnlessWaiting(memberId, '');
    const { generation } = this;
    if (this.#state === 'stable') this.#endSyncs(0);
    else if (assignments.length > 0) this.clock.setTimer(storeMs, () => this.#onStored(generation, assignments));
  }

  #onStored(generation: number, assignments: SyncRequest['assignments']): void {
    if (this.#state !== 'syncing' || generation !== this.generation) return;
    this.#state = 'stable';
    this.#assignments = assignments;
    for (const { memberId: owner, assignment } of assignments)
      for (const partition of partitionsOf(assignment)) this.owners.set(partition, owner);
    this.#endSyncs(0);
  }

  #endSyncs(errorCode: number): void {
    for (const [id, respond] of this.#syncs) {
      this.#syncs.delete(id);
      const own = errorCode === 0 ? this.#assignments.find(({ memberId }) => memberId === id) : undefined;
      respond({ errorCode, assignment: own?.assignment ?? noAssignment });
      if (this.members.has(id)) this.#renewUnlessWaiting(id, '');
    }
  }
}

/** Reads an assignment with at most one topic: a version, the count of topics, a name, and an array of partitions. */
function partitionsOf(assignment: Uint8Array): number[] {
  const bytes = Buffer.from(assignment);
  if (bytes.readInt32BE(2) === 0) return [];
  const start = 8 + bytes.readInt16BE(6);
  return Array.from({ length: bytes.readInt32BE(start) }, (_, at) => bytes.readInt32BE(start + 4 + 4 * at));
}
