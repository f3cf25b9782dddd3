import { apis } from '@streambus/kafka';
import { connectKafka, type KafkaClient } from '@streambus-testing/harness';

const groupId = 'crowd';

/** Has members join one group at once, and gives each an assignment. Then all leave together. */
export async function formGroup(port: number, members: number): Promise<void> {
  const clients = await Promise.all(Array.from({ length: members }, () => connectKafka(port)));
  try {
    const joined = await Promise.all(clients.map(join));
    const generation = Math.max(...joined.map(({ generationId }) => generationId));
    await Promise.all(
      clients.map((client, index) => {
        const { memberId = '', leader, members: all = [] } = joined[index] ?? {};
        return client.call(apis.syncGroup, 3, {
          groupId,
          generationId: generation,
          memberId,
          assignments:
            memberId === leader ? all.map((one) => ({ memberId: one.memberId, assignment: Buffer.alloc(100) })) : [],
        });
      }),
    );
  } finally {
    for (const client of clients) client.close();
  }
}

/** Joins again until all are in one generation, as consumers do. */
async function join(client: KafkaClient) {
  let memberId = '';
  for (;;) {
    const response = await client.call(apis.joinGroup, 5, {
      groupId,
      sessionTimeoutMs: 30_000,
      rebalanceTimeoutMs: 60_000,
      memberId,
      protocolType: 'consumer',
      protocols: [{ name: 'range', metadata: Buffer.alloc(100) }],
    });
    memberId = response.memberId;
    if (response.errorCode === 0) {
      const { errorCode } = await client.call(apis.heartbeat, 3, {
        groupId,
        generationId: response.generationId,
        memberId,
      });
      if (errorCode !== 27) return response;
    } else if (response.errorCode !== 79) throw new Error(`a member cannot join: error ${response.errorCode}`);
  }
}
