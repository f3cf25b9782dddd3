import type { GroupMember, PartitionAssigner } from '../types/cluster.ts';
import type { Assignment } from '../types/topics.ts';
import { AssignerProtocol } from './assigner-protocol.ts';

const { MemberAssignment, MemberMetadata } = AssignerProtocol;

/** This must equal the name in kafkajs, so that members that use either package can share a group. */
const name = 'RoundRobinAssigner';
const version = 0;

/** Assigns each partition to the next member that subscribes to its topic. */
const roundRobin: PartitionAssigner = ({ cluster }) => ({
  name,
  version,
  async assign({ members, topics }) {
    const readers = members
      .map((member) => ({
        id: member.memberId,
        topics: topicsOf(member) ?? topics,
        assignment: Object.create(null) as Assignment,
      }))
      .sort((one, other) => (one.id < other.id ? -1 : 1));
    let turn = 0;
    for (const topic of topics) {
      const own = readers.filter((reader) => reader.topics.includes(topic));
      if (own.length === 0) continue;
      for (const { partitionId } of cluster.findTopicPartitionMetadata(topic)) {
        const { assignment } = own[turn++ % own.length] as (typeof own)[number];
        const partitions = assignment[topic] ?? [];
        assignment[topic] = partitions;
        partitions.push(partitionId);
      }
    }
    return readers.map(({ id, assignment }) => ({
      memberId: id,
      memberAssignment: MemberAssignment.encode({ version, assignment, userData: Buffer.alloc(0) }),
    }));
  },
  protocol: ({ topics }) => ({
    name,
    metadata: MemberMetadata.encode({ version, topics, userData: Buffer.alloc(0) }),
  }),
});

/** kafkajs ignores subscriptions, so an assigner that wraps this one may leave them out. */
function topicsOf({ memberMetadata }: Partial<GroupMember>): readonly string[] | undefined {
  return memberMetadata?.length ? MemberMetadata.decode(memberMetadata)?.topics : undefined;
}

/** The built-in partition assigners. */
export const PartitionAssigners: { roundRobin: PartitionAssigner } = { roundRobin };
