import type {
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponse,
  DescribedConsumerGroup,
} from '@streambus/coordinator';
import { describeGroup } from '../../src/managed/consumer/describe.ts';
import { handleHeartbeat } from '../../src/managed/consumer/heartbeat.ts';
import type { Effect } from '../../src/state/effects.ts';
import { ManagedFixture } from '../managed-fixture.ts';

/** The partitions in a response, as `topic:0,1`; undefined if it has none. */
export type ShownAssignment = readonly string[] | undefined;

export class ConsumerFixture extends ManagedFixture {
  /** Sends a heartbeat whose records are not durable yet. */
  send(request: Partial<ConsumerGroupHeartbeatRequest>): Effect[] {
    const complete: ConsumerGroupHeartbeatRequest = {
      apiVersion: 1,
      clientId: 'client',
      clientHost: '/127.0.0.1',
      groupId: 'group',
      memberId: 'a',
      memberEpoch: 0,
      instanceId: null,
      rackId: null,
      rebalanceTimeoutMs: -1,
      subscribedTopicNames: null,
      subscribedTopicRegex: null,
      serverAssignor: null,
      topicPartitions: null,
      ...request,
    };
    const token = this.token();
    return this.core.handle((turn) => handleHeartbeat(turn, complete, token), this.moment);
  }

  /** Sends a heartbeat and makes its records durable. */
  heartbeat(
    memberId: string,
    memberEpoch: number,
    request: Partial<ConsumerGroupHeartbeatRequest> = {},
  ): ConsumerGroupHeartbeatResponse {
    const effects = this.send({ memberId, memberEpoch, ...request });
    const [response] = responsesOf([...effects, ...this.store(effects)]);
    if (response === undefined) throw new Error('the heartbeat got no response');
    return response;
  }

  join(
    memberId: string,
    topicNames: readonly string[] = ['orders'],
    request: Partial<ConsumerGroupHeartbeatRequest> = {},
  ): ConsumerGroupHeartbeatResponse {
    return this.heartbeat(memberId, 0, {
      subscribedTopicNames: topicNames,
      topicPartitions: [],
      rebalanceTimeoutMs: 30_000,
      ...request,
    });
  }

  /** Partitions of a topic, as requests and responses have them. */
  partitions(topic: string, partitions: readonly number[]) {
    return [{ topicId: this.topics.byName(topic)?.topicId ?? '', partitions }];
  }

  /** The response in short: `epoch` or the error, and the partitions. */
  shown({
    error,
    memberEpoch,
    assignment,
  }: ConsumerGroupHeartbeatResponse): readonly [number | string, ShownAssignment] {
    const shown = assignment?.topicPartitions.map(
      ({ topicId, partitions }) => `${this.topics.byId(topicId)?.name}:${partitions.join()}`,
    );
    return [error === 'NONE' ? memberEpoch : error, shown];
  }

  describe(groupId = 'group'): DescribedConsumerGroup {
    return this.core.read((state) => describeGroup(state, groupId));
  }
}

/** The responses to heartbeats among the effects. */
export function responsesOf(effects: readonly Effect[]): ConsumerGroupHeartbeatResponse[] {
  return effects.flatMap((effect) =>
    effect.type === 'respond' && effect.api === 'managed' ? [effect.response as ConsumerGroupHeartbeatResponse] : [],
  );
}
