import {
  consumerProtocolAssignment,
  consumerProtocolSubscription,
  decodeMessage,
  encodeMessage,
} from '@streambus/kafka';
import type { ISerializer, MemberAssignment, MemberMetadata } from '../types/cluster.ts';

/** kafkajs uses this layout whatever the version says. Later ones only add fields at the end. */
const layout = 0;
const versionBytes = 2;

function withVersion(version: number, body: Uint8Array): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(versionBytes), body]);
  bytes.writeInt16BE(version);
  return bytes;
}

/** Members may omit the trailing field, which then reads as empty. */
function padded(bytes: Buffer): Buffer {
  return Buffer.concat([bytes, Buffer.alloc(4)]);
}

const memberMetadata: ISerializer<MemberMetadata> = {
  encode: ({ version, topics, userData = Buffer.alloc(0) }) =>
    withVersion(
      version,
      encodeMessage(consumerProtocolSubscription, layout, { topics, userData: Buffer.from(userData) }),
    ),
  decode(buffer) {
    const { topics, userData } = decodeMessage(
      consumerProtocolSubscription,
      layout,
      padded(buffer),
      versionBytes,
      false,
    );
    return { version: buffer.readInt16BE(), topics: [...topics], userData: Buffer.from(userData ?? []) };
  },
};

const memberAssignment: ISerializer<MemberAssignment> = {
  encode({ version, assignment, userData = Buffer.alloc(0) }) {
    const assignedPartitions = Object.entries(assignment).map(([topic, own]) => ({
      topic,
      partitions: own.map(Number),
    }));
    const fields = { assignedPartitions, userData: Buffer.from(userData) };
    return withVersion(version, encodeMessage(consumerProtocolAssignment, layout, fields));
  },
  decode(buffer) {
    if (buffer.length < versionBytes) return null;
    const { assignedPartitions, userData } = decodeMessage(
      consumerProtocolAssignment,
      layout,
      padded(buffer),
      versionBytes,
      false,
    );
    const assignment = Object.fromEntries(assignedPartitions.map(({ topic, partitions }) => [topic, [...partitions]]));
    return { version: buffer.readInt16BE(), assignment, userData: Buffer.from(userData ?? []) };
  },
};

/** Encodes and decodes the subscriptions and assignments that group members exchange with their leader. */
export const AssignerProtocol: {
  MemberMetadata: ISerializer<MemberMetadata>;
  MemberAssignment: ISerializer<MemberAssignment>;
} = { MemberMetadata: memberMetadata, MemberAssignment: memberAssignment };
