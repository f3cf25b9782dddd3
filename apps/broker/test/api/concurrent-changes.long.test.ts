import { apis } from '@streambus/kafka';
import { createTopic, useCluster } from '@streambus-testing/broker';
import { expect, it } from 'vitest';

const { ids, client } = useCluster(3);

it('every broker lists all topics that were created concurrently through all brokers', async () => {
  const namesOf = (id: number): string[] => Array.from({ length: 30 }, (_, index) => `topic-${id}-${index}`);
  await Promise.all(ids.flatMap((id) => namesOf(id).map((name) => createTopic(client(id), name, 1))));
  for (const id of ids) {
    const listed = async () => {
      const { topics } = await client(id).call(apis.metadata, 9, { topics: null, allowAutoTopicCreation: false });
      return topics.flatMap(({ name }) => (name?.startsWith('topic-') ? [name] : [])).sort();
    };
    await expect.poll(listed).toEqual(ids.flatMap(namesOf).sort());
  }
});
