import { upgradeNotice } from '@streambus/runtime';
import type { TopicMessages } from '../types/producer.ts';

/** Fails a whole call because of one of its messages. @throws the error */
export function refuseCall(
  error: unknown,
  batches: readonly TopicMessages[],
  partialSends: boolean | undefined,
): never {
  const count = batches.reduce((sum, { messages }) => sum + messages.length, 0);
  if (partialSends === undefined && count > 1)
    upgradeNotice(
      `one invalid or oversized message fails all messages of its send to ${batches[0]?.topic}; set partialSends of the producer to true to write the others, or to false to omit this warning`,
      'SB_KAFKAJS_PARTIAL_SENDS',
    );
  throw error;
}
