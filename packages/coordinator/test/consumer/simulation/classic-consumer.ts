import {
  consumerProtocolAssignment,
  consumerProtocolSubscription,
  decodeMessage,
  encodeMessage,
} from '@streambus/kafka';
import type { JoinGroupResponse, SyncGroupResponse } from '../../../src/api/requests.ts';
import { joinRequest } from '../../core-fixture.ts';
import { groupId, type World } from './world.ts';

const requestTimeoutMs = 20_000;
const sessionTimeoutMs = 6000;

/** A consumer of the classic protocol that gives up all its partitions whenever it joins again. */
export class ClassicConsumer {
  readonly name: string;
  memberId = '';
  /** Its generation. */
  memberEpoch = -1;
  readonly owned = new Map<string, number>();
  isRunning = false;
  readonly #world: World;
  readonly #onChange: () => void;
  #requests = 0;

  constructor(world: World, name: string, onChange: () => void) {
    this.#world = world;
    this.name = name;
    this.#onChange = onChange;
  }

  start(): void {
    if (this.isRunning) return;
    this.isRunning = true;
    this.#join('');
  }

  crash(): void {
    this.isRunning = false;
    this.#requests++;
    this.owned.clear();
  }

  close(): void {
    const { memberId } = this;
    this.crash();
    if (memberId === '') return;
    const request = { groupId, members: [{ memberId, groupInstanceId: null }] };
    this.#world.call(
      (core, token, moment) => core.leave(request, token, moment),
      () => undefined,
    );
  }

  /** Sends a request. If it gets no response in time, the consumer joins again. */
  #call<Response>(send: Parameters<World['call']>[0], onResponse: (response: Response) => void): void {
    const request = ++this.#requests;
    const isCurrent = (): boolean => this.isRunning && request === this.#requests;
    this.#world.call(send, (response) => {
      if (isCurrent()) onResponse(response.response as Response);
    });
    this.#world.after(requestTimeoutMs, () => {
      if (isCurrent()) this.#join(this.memberId);
    });
  }

  #joinLater(memberId: string): void {
    const request = ++this.#requests;
    this.owned.clear();
    this.#world.after(200, () => {
      if (this.isRunning && request === this.#requests) this.#join(memberId);
    });
  }

  #join(memberId: string): void {
    this.owned.clear();
    this.memberId = memberId;
    const metadata = encodeMessage(consumerProtocolSubscription, 1, { topics: ['orders', 'payments'] }, true);
    const protocols = [{ name: 'range', metadata }];
    const times = { sessionTimeoutMs, rebalanceTimeoutMs: 10_000 };
    const request = joinRequest({ groupId, memberId, clientId: this.name, protocols, ...times });
    this.#call<JoinGroupResponse>(
      (core, token, moment) => core.join(request, token, moment),
      (response) => {
        if (response.error === 'MEMBER_ID_REQUIRED') this.#join(response.memberId);
        else if (response.error === 'UNKNOWN_MEMBER_ID') this.#joinLater('');
        else if (response.error === 'NONE') this.#sync(response);
        else this.#joinLater(memberId);
      },
    );
  }

  #sync({ memberId, generationId, leader, members }: JoinGroupResponse): void {
    this.memberId = memberId;
    this.memberEpoch = generationId;
    const assignments = leader === memberId ? this.#assign(members.map((member) => member.memberId)) : [];
    const identity = { groupId, memberId, generationId, groupInstanceId: null };
    const request = { ...identity, protocolType: 'consumer', protocolName: 'range', assignments };
    this.#call<SyncGroupResponse>(
      (core, token, moment) => core.sync(request, token, moment),
      ({ error, assignment }) => {
        if (error !== 'NONE') {
          this.#joinLater(error === 'UNKNOWN_MEMBER_ID' ? '' : memberId);
          return;
        }
        const { assignedPartitions } = decodeMessage(consumerProtocolAssignment, 1, assignment, 2);
        for (const { topic, partitions } of assignedPartitions) {
          const topicId = this.#world.topics.byName(topic)?.topicId;
          for (const partition of partitions) this.owned.set(`${topicId}/${partition}`, generationId);
        }
        this.#onChange();
        this.#beat();
      },
    );
  }

  /** As the leader of a classic group: every partition to the next member. */
  #assign(memberIds: readonly string[]) {
    const all = [...this.#world.topics.all()].flatMap(({ name, partitionCount }) =>
      Array.from({ length: partitionCount }, (_, partition) => ({ topic: name, partition })),
    );
    return memberIds.map((memberId, member) => {
      const own = all.filter((_, index) => index % memberIds.length === member);
      const assignedPartitions = Array.from(
        Map.groupBy(own, ({ topic }) => topic),
        ([topic, partitions]) => ({ topic, partitions: partitions.map(({ partition }) => partition) }),
      );
      return { memberId, assignment: encodeMessage(consumerProtocolAssignment, 1, { assignedPartitions }, true) };
    });
  }

  #beat(): void {
    const { memberId, memberEpoch: generationId } = this;
    const request = { groupId, memberId, generationId, groupInstanceId: null };
    this.#call<{ readonly error: string }>(
      (core, token, moment) => core.heartbeat(request, token, moment),
      ({ error }) => {
        if (error === 'UNKNOWN_MEMBER_ID') this.#joinLater('');
        else if (error !== 'NONE' && error !== 'COORDINATOR_NOT_AVAILABLE') this.#joinLater(memberId);
        else {
          const next = ++this.#requests;
          this.#world.after(1000, () => {
            if (this.isRunning && next === this.#requests) this.#beat();
          });
        }
      },
    );
  }
}
