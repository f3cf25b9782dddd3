import { apis, errorByCode } from '@streambus/kafka';
import { type WireConnection, withWireConnection } from '../../src/wire-connection.ts';

/** The group of a consumer that speaks the protocol of KIP-848. */
const groupId = 'newer-readers';
const memberId = 'newer-reader';
const leaveEpoch = -1;

/** Asks one broker to let a consumer join a group by the newer protocol. @returns the name of the error */
export async function joinOnce(port: number, topic: string): Promise<string> {
  return withWireConnection(port, async (connection) => nameOf((await heartbeat(connection, 0, topic)).errorCode));
}

function heartbeat(connection: WireConnection, memberEpoch: number, topic: string) {
  const subscription = { rebalanceTimeoutMs: 60_000, subscribedTopicNames: [topic], topicPartitions: [] };
  const request = { groupId, memberId, memberEpoch, ...(memberEpoch >= 0 && subscription) };
  return connection.call(apis.consumerGroupHeartbeat, 1, request);
}

/**
 * Joins a group by the newer protocol, waits for all partitions of a topic, commits an offset and leaves.
 *
 * @returns `committed`, or the name of an error
 */
export async function consumeOnce(port: number, topic: string, partitionCount: number): Promise<string> {
  const { errorCode: missing, port: coordinator } = await withWireConnection(port, (connection) =>
    connection.call(apis.findCoordinator, 2, { key: groupId }),
  );
  if (missing !== 0) return nameOf(missing);
  return withWireConnection(coordinator, async (connection) => {
    let { errorCode, memberEpoch, assignment } = await heartbeat(connection, 0, topic);
    while (errorCode === 0 && assignment?.topicPartitions[0]?.partitions.length !== partitionCount) {
      ({ errorCode, memberEpoch, assignment } = await heartbeat(connection, memberEpoch, topic));
    }
    if (errorCode !== 0) return nameOf(errorCode);
    const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }];
    const topics = [{ name: topic, partitions }];
    const request = { groupId, memberId, generationIdOrMemberEpoch: memberEpoch, topics };
    const response = await connection.call(apis.offsetCommit, 9, request);
    await heartbeat(connection, leaveEpoch, topic);
    const committed = response.topics[0]?.partitions[0]?.errorCode ?? -1;
    return committed === 0 ? 'committed' : nameOf(committed);
  });
}

function nameOf(errorCode: number): string {
  return errorByCode(errorCode)?.name ?? `error ${errorCode}`;
}
