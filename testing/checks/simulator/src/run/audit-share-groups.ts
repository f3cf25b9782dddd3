import type { BrokerServices } from 'streambus/internal';
import { shareGroupId } from '../groups/share-member.ts';
import { mailersGroupId } from '../programs/mailer.ts';
import type { BrokerChecker } from './broker-checker.ts';

/** Reports the stored delivery state of each share group in each partition. */
export async function auditShareGroups({ store, shareState }: BrokerServices, checker: BrokerChecker): Promise<void> {
  const topics = [...store.state.topics.values()].filter(({ name }) => !name.startsWith('__'));
  for (const groupId of [shareGroupId, mailersGroupId]) {
    for (const { name, topicId, partitions } of topics) {
      for (const [partition, { leaderEpoch }] of partitions.entries()) {
        const key = { groupId, topicId, partition };
        if ((await shareState.summarize(key)) === undefined) continue;
        const { startOffset, batches } = await shareState.read(key, leaderEpoch);
        const finished = batches.filter(({ deliveryState }) => deliveryState !== 0);
        checker.onShareState(
          groupId,
          `${name}-${partition}`,
          (offset) =>
            offset < startOffset || finished.some((batch) => batch.firstOffset <= offset && offset <= batch.lastOffset),
        );
      }
    }
  }
}
