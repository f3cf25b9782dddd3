import { expect, it } from 'vitest';
import { AssignerProtocol } from './assigner-protocol.ts';
import { PartitionAssigners } from './partition-assigners.ts';

it('assigns topics that are named like properties of Object', async () => {
  const topics = ['__proto__', 'constructor'];
  const cluster = { findTopicPartitionMetadata: () => [{ partitionId: 0 }] };
  const assigner = PartitionAssigners.roundRobin({ cluster } as never);
  const members = [{ memberId: 'a', memberMetadata: assigner.protocol({ topics }).metadata }];
  const [member] = await assigner.assign({ members, topics });
  const decoded = AssignerProtocol.MemberAssignment.decode(member?.memberAssignment as Buffer);
  expect(Object.entries(decoded?.assignment ?? {})).toEqual(topics.map((topic) => [topic, [0]]));
});

it.each([undefined, Buffer.alloc(0)])('gives all topics to a member whose metadata is %o', async (memberMetadata) => {
  const cluster = { findTopicPartitionMetadata: () => [{ partitionId: 0 }] };
  const assigner = PartitionAssigners.roundRobin({ cluster } as never);
  const members = [{ memberId: 'a', memberMetadata: memberMetadata as Buffer }];
  const [member] = await assigner.assign({ members, topics: ['orders', 'mails'] });
  const decoded = AssignerProtocol.MemberAssignment.decode(member?.memberAssignment as Buffer);
  expect(decoded?.assignment).toEqual({ orders: [0], mails: [0] });
});
