import { byTopic } from '@streambus/client/admin';
import { assignRoundRobin } from '@streambus/client/parts';
import type { GroupMember, PartitionAssigner } from '../types/cluster.ts';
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
    const assigned = assignRoundRobin(
      members.map((one) => ({ id: one.memberId, instanceId: null, topics: topicsOf(one) ?? topics, owned: [] })),
      topics.flatMap((topic) =>
        cluster.findTopicPartitionMetadata(topic).map((one) => ({ topic, partition: one.partitionId })),
      ),
    );
    return [...assigned.keys()].sort().map((memberId) => {
      const own = byTopic(assigned.get(memberId) ?? [], ({ partition }) => partition);
      // As in kafkajs, `GROUP_JOIN` lists the topics in the order of the subscription.
      const ordered = own.toSorted((a, b) => topics.indexOf(a.name) - topics.indexOf(b.name));
      const assignment = Object.fromEntries(ordered.map((topic) => [topic.name, topic.partitions]));
      return {
        memberId,
        memberAssignment: MemberAssignment.encode({ version, assignment, userData: Buffer.alloc(0) }),
      };
    });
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
