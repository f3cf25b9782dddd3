import type {
  DescribedStreamsGroup,
  StreamsGroupHeartbeatRequest,
  StreamsGroupHeartbeatResponse,
  StreamsGroupSettings,
  UpdatedTopologyDescription,
} from '@streambus/coordinator';
import type { GroupCoordinatorOptions } from '../../src/api/options.ts';
import { describeGroup } from '../../src/managed/streams/describe.ts';
import { handleHeartbeat } from '../../src/managed/streams/heartbeat.ts';
import { handleDescriptionUpdate } from '../../src/managed/streams/update-description.ts';
import type { Effect } from '../../src/state/effects.ts';
import { ManagedFixture } from '../managed-fixture.ts';

type Topology = NonNullable<StreamsGroupHeartbeatRequest['topology']>;
type TopicInfo = Topology['subtopologies'][number]['stateChangelogTopics'][number];

/** A subtopology that reads these topics. */
export function subtopology(
  subtopologyId: string,
  sourceTopics: readonly string[],
  fields: Partial<Topology['subtopologies'][number]> = {},
): Topology['subtopologies'][number] {
  const empty = { repartitionSinkTopics: [], repartitionSourceTopics: [], copartitionGroups: [] };
  return { subtopologyId, sourceTopics, sourceTopicRegex: [], stateChangelogTopics: [], ...empty, ...fields };
}

/** An internal topic with the partitions that the topology asks for; 0 for any. */
export function internalTopic(name: string, partitions = 0): TopicInfo {
  return { name, partitions, replicationFactor: 0, topicConfigs: [] };
}

/** Tasks in short: `0:1,2` for the tasks 1 and 2 of subtopology 0. */
export function tasks(...texts: readonly string[]): { subtopologyId: string; partitions: number[] }[] {
  return texts.map((text) => {
    const [subtopologyId = '', partitions = ''] = text.split(':');
    return { subtopologyId, partitions: partitions.split(',').map(Number) };
  });
}

/** The tasks of a response in the form of {@link tasks}. */
export function shownTasks(lists: StreamsGroupHeartbeatResponse['activeTasks'] | undefined): string[] | null {
  return lists?.map(({ subtopologyId, partitions }) => `${subtopologyId}:${partitions.join()}`) ?? null;
}

export function heartbeatRequest(request: Partial<StreamsGroupHeartbeatRequest>): StreamsGroupHeartbeatRequest {
  return {
    apiVersion: 1,
    clientId: 'client',
    clientHost: '/127.0.0.1',
    groupId: 'group',
    memberId: 'a',
    memberEpoch: 0,
    endpointInformationEpoch: 0,
    instanceId: null,
    rackId: null,
    rebalanceTimeoutMs: -1,
    topology: null,
    activeTasks: null,
    standbyTasks: null,
    warmupTasks: null,
    processId: null,
    userEndpoint: null,
    clientTags: null,
    taskOffsets: null,
    taskEndOffsets: null,
    shutdownApplication: false,
    ...request,
  };
}

export class StreamsFixture extends ManagedFixture {
  topology: Topology = { epoch: 0, subtopologies: [subtopology('0', ['orders'])] };

  constructor(settings: Partial<StreamsGroupSettings> = {}, options: GroupCoordinatorOptions = {}) {
    super(options);
    this.configure({ initialRebalanceDelayMs: 0, assignmentIntervalMs: 0, ...settings });
  }

  configure(settings: Partial<StreamsGroupSettings>): void {
    this.settings = { ...this.settings, streams: { ...this.settings.streams, ...settings } };
  }

  /** Sends a heartbeat whose records are not durable yet. */
  send(request: Partial<StreamsGroupHeartbeatRequest>): Effect[] {
    const token = this.token();
    const complete = heartbeatRequest(request);
    return this.core.handle((turn) => handleHeartbeat(turn, complete, token), this.moment);
  }

  /** Sends a heartbeat and makes its records durable. */
  heartbeat(
    memberId: string,
    memberEpoch: number,
    request: Partial<StreamsGroupHeartbeatRequest> = {},
  ): StreamsGroupHeartbeatResponse {
    const effects = this.send({ memberId, memberEpoch, ...request });
    const [response] = responsesOf([...effects, ...this.store(effects)]);
    if (response === undefined) throw new Error('the heartbeat got no response');
    return response;
  }

  join(memberId: string, request: Partial<StreamsGroupHeartbeatRequest> = {}): StreamsGroupHeartbeatResponse {
    const none = { activeTasks: [], standbyTasks: [], warmupTasks: [] };
    const fields = { rebalanceTimeoutMs: 30_000, topology: this.topology, processId: `process of ${memberId}` };
    return this.heartbeat(memberId, 0, { ...none, ...fields, ...request });
  }

  /** A heartbeat that says which tasks the member has. */
  report(
    memberId: string,
    memberEpoch: number,
    active: readonly string[],
    standby: readonly string[] = [],
  ): StreamsGroupHeartbeatResponse {
    const lists = { activeTasks: tasks(...active), standbyTasks: tasks(...standby), warmupTasks: [] };
    return this.heartbeat(memberId, memberEpoch, lists);
  }

  /** The response in short: the epoch or the error, and the active tasks. */
  shown({
    error,
    memberEpoch,
    activeTasks,
  }: StreamsGroupHeartbeatResponse): readonly [number | string, string[] | null] {
    return [error === 'NONE' ? memberEpoch : error, shownTasks(activeTasks)];
  }

  /** Describes a topology with one node. */
  updateDescription(memberId: string, name: string): UpdatedTopologyDescription | undefined {
    const node = { name, nodeType: 0, sourceTopics: [], sinkTopic: null, stores: [], successors: [] };
    const topologyDescription = { subtopologies: [{ subtopologyId: '0', nodes: [node] }], globalStores: [] };
    const request = { groupId: 'group', memberId, topologyEpoch: this.topology.epoch, topologyDescription };
    const token = this.token();
    const [effect] = this.core.handle((turn) => handleDescriptionUpdate(turn, request, token), this.moment);
    return effect?.type === 'respond' ? (effect.response as UpdatedTopologyDescription) : undefined;
  }

  describe(groupId = 'group'): DescribedStreamsGroup {
    return this.core.read((state) => describeGroup(state, groupId));
  }
}

/** The responses to heartbeats among the effects. */
export function responsesOf(effects: readonly Effect[]): StreamsGroupHeartbeatResponse[] {
  return effects.flatMap((effect) =>
    effect.type === 'respond' && effect.api === 'managed' ? [effect.response as StreamsGroupHeartbeatResponse] : [],
  );
}
