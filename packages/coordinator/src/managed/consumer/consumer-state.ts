import type { GroupTopics } from '../../api/group-topics.ts';
import type { GroupEpochs } from '../group-epochs.ts';
import type { ConsumerMember } from './member.ts';
import type { Subscriptions } from './subscriptions.ts';

export interface ConsumerState extends GroupEpochs {
  readonly topics: GroupTopics;
  readonly members: ReadonlyMap<string, ConsumerMember>;
  readonly subscriptions: Subscriptions;
}
