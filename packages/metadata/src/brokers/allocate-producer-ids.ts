import type { AllocateProducerIdsCommand } from '../commands/commands.ts';
import type { AllocateProducerIdsResult } from '../commands/results.ts';
import { MetadataError } from '../errors/errors.ts';
import type { Draft } from '../state/draft.ts';

const maxProducerIdsPerCommand = 1_000_000;

export function allocateProducerIds(draft: Draft, command: AllocateProducerIdsCommand): AllocateProducerIdsResult {
  const { brokerId, incarnation, count } = command;
  draft.requireIncarnation(brokerId, incarnation);
  if (!Number.isInteger(count) || count < 1 || count > maxProducerIdsPerCommand) {
    throw new MetadataError(
      'INVALID_REQUEST',
      `count of producer ids is ${count}; it must be an integer from 1 to ${maxProducerIdsPerCommand}`,
    );
  }
  const firstProducerId = draft.nextProducerId;
  if (firstProducerId + count > Number.MAX_SAFE_INTEGER) {
    throw new MetadataError(
      'PRODUCER_IDS_EXHAUSTED',
      `${count} producer ids from ${firstProducerId} on would pass 2^53-1`,
    );
  }
  draft.nextProducerId = firstProducerId + count;
  return { kind: 'allocateProducerIds', firstProducerId, count };
}
