import {
  type Api,
  apis,
  consumerProtocolAssignment,
  decodeMessage,
  type RequestInputOf,
  type ResponseOf,
} from '@streambus/kafka';

/** Calls an API of one broker, in the highest version that this client and the broker have. */
export type CallCommonVersion = <A extends Api>(
  brokerId: number,
  api: A,
  request: RequestInputOf<A>,
  versions?: VersionBounds,
) => Promise<ResponseOf<A>>;

/** The versions that the request is written for. Default: all that this client has. */
export interface VersionBounds {
  readonly min?: number;
  readonly max?: number;
}

/** A group as its coordinator lists it. */
export interface ListedGroup {
  readonly group: string;
  /** `classic`, `consumer`, `share` or `streams`. */
  readonly type: string;
  /** Such as `Stable` or `Empty`. */
  readonly state: string;
  /** The broker that coordinates it. */
  readonly coordinator: number;
}

/** A partition by its name. */
export interface NamedPartition {
  readonly topic: string;
  readonly partition: number;
}

/** A member of a group. */
export interface GroupMember {
  readonly memberId: string;
  /** `group.instance.id` of a static member. */
  readonly instanceId: string | null;
  readonly clientId: string;
  readonly host: string;
  readonly partitions: readonly NamedPartition[];
}

/** A group with its members. */
export interface DescribedGroup extends ListedGroup {
  readonly assignor: string | null;
  readonly members: readonly GroupMember[];
}

/** The part of a response that is the same for all types. */
interface Answer {
  readonly groupId: string;
  readonly errorCode: number;
  readonly groupState: string;
}

type Description = Pick<DescribedGroup, 'state' | 'assignor' | 'members'>;
type Descriptions = ReadonlyMap<string, Description>;
type Describe = (call: CallCommonVersion, coordinator: number, groupIds: readonly string[]) => Promise<Descriptions>;

/** The number of groups per request is limited, because responses list every member with its partitions. */
const groupsPerRequest = 200;

/** Asks the coordinators for the members of groups. Those that are gone or have changed their type meanwhile are left out. */
export async function describeGroups(
  call: CallCommonVersion,
  groups: readonly ListedGroup[],
): Promise<readonly DescribedGroup[]> {
  const byPlace = Map.groupBy(groups, ({ coordinator, type }) => `${coordinator} ${type}`);
  const answers = await Promise.all(Array.from(byPlace.values(), (same) => describeSame(call, same)));
  return answers.flat();
}

/** @param groups - of one coordinator and type */
async function describeSame(
  call: CallCommonVersion,
  groups: readonly ListedGroup[],
): Promise<readonly DescribedGroup[]> {
  const described: DescribedGroup[] = [];
  for (let at = 0; at < groups.length; at += groupsPerRequest) {
    const some = groups.slice(at, at + groupsPerRequest);
    const [{ coordinator, type } = { coordinator: -1, type: '' }] = some;
    const describe = describers[type] ?? describeClassic;
    const ids = some.map(({ group }) => group);
    const answers = await describe(call, coordinator, ids);
    for (const group of some) {
      const answer = answers.get(group.group);
      if (answer !== undefined) described.push({ ...group, ...answer });
    }
  }
  return described;
}

const describers: Readonly<Record<string, Describe>> = {
  classic: describeClassic,
  consumer: describeConsumer,
  share: describeShare,
  streams: describeStreams,
};

function toDescriptions<Group extends Answer>(
  groups: readonly Group[],
  read: (group: Group) => Omit<Description, 'state'>,
): Descriptions {
  const found = groups.filter(({ errorCode }) => errorCode === 0);
  return new Map(found.map((group) => [group.groupId, { state: group.groupState, ...read(group) }]));
}

async function describeClassic(
  call: CallCommonVersion,
  coordinator: number,
  groups: readonly string[],
): Promise<Descriptions> {
  const answer = await call(coordinator, apis.describeGroups, { groups });
  return toDescriptions(answer.groups, ({ protocolType, protocolData, members }) => ({
    assignor: protocolData === '' ? null : protocolData,
    members: members.map(({ memberId, groupInstanceId: instanceId, clientId, clientHost, memberAssignment }) => ({
      memberId,
      instanceId,
      clientId,
      host: toHost(clientHost),
      partitions: protocolType === 'consumer' ? readAssignment(memberAssignment) : [],
    })),
  }));
}

/** The assignment is the clients' own: one that is written otherwise is shown as none. */
function readAssignment(bytes: Uint8Array): readonly NamedPartition[] {
  // The version comes first. Versions up to 3 differ in nothing, and later ones may add fields at the end.
  if (bytes.length < 2) return [];
  try {
    const { assignedPartitions } = decodeMessage(consumerProtocolAssignment, 0, bytes, 2, false);
    return assignedPartitions.flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition })));
  } catch {
    return [];
  }
}

/** Java brokers begin an address with a slash. */
function toHost(clientHost: string): string {
  return clientHost.replace(/^\//, '');
}

interface Assignment {
  readonly topicPartitions: readonly { readonly topicName: string; readonly partitions: readonly number[] }[];
}

function partitionsOf({ topicPartitions }: Assignment): readonly NamedPartition[] {
  return topicPartitions.flatMap(({ topicName: topic, partitions }) =>
    partitions.map((partition) => ({ topic, partition })),
  );
}

async function describeConsumer(
  call: CallCommonVersion,
  coordinator: number,
  groupIds: readonly string[],
): Promise<Descriptions> {
  const { groups } = await call(coordinator, apis.consumerGroupDescribe, {
    groupIds,
    includeAuthorizedOperations: false,
  });
  return toDescriptions(groups, ({ assignorName, members }) => ({
    assignor: assignorName,
    members: members.map(({ memberId, instanceId, clientId, clientHost, assignment }) => ({
      memberId,
      instanceId,
      clientId,
      host: toHost(clientHost),
      partitions: partitionsOf(assignment),
    })),
  }));
}

async function describeShare(
  call: CallCommonVersion,
  coordinator: number,
  groupIds: readonly string[],
): Promise<Descriptions> {
  const { groups } = await call(
    coordinator,
    apis.shareGroupDescribe,
    { groupIds, includeAuthorizedOperations: false },
    { min: 1 },
  );
  return toDescriptions(groups, ({ assignorName, members }) => ({
    assignor: assignorName,
    members: members.map(({ memberId, clientId, clientHost, assignment }) => ({
      memberId,
      instanceId: null,
      clientId,
      host: toHost(clientHost),
      partitions: partitionsOf(assignment),
    })),
  }));
}

async function describeStreams(
  call: CallCommonVersion,
  coordinator: number,
  groupIds: readonly string[],
): Promise<Descriptions> {
  const { groups } = await call(coordinator, apis.streamsGroupDescribe, {
    groupIds,
    includeAuthorizedOperations: false,
  });
  return toDescriptions(groups, ({ topology, members }) => {
    const sources = new Map(
      (topology?.subtopologies ?? []).map(({ subtopologyId, sourceTopics, repartitionSourceTopics }) => [
        subtopologyId,
        [...sourceTopics, ...repartitionSourceTopics.map(({ name }) => name)],
      ]),
    );
    return {
      assignor: null,
      members: members.map(({ memberId, instanceId, clientId, clientHost, assignment }) => ({
        memberId,
        instanceId,
        clientId,
        host: toHost(clientHost),
        // A task reads the partition of its number in each source topic.
        partitions: assignment.activeTasks.flatMap(({ subtopologyId, partitions }) =>
          (sources.get(subtopologyId) ?? []).flatMap((topic) => partitions.map((partition) => ({ topic, partition }))),
        ),
      })),
    };
  });
}
