import { CoordinatorError } from '../../api/errors.ts';
import type { ShareStateStore } from '../../api/share-state.ts';

async function unavailable(): Promise<never> {
  throw new CoordinatorError('COORDINATOR_NOT_AVAILABLE', 'the deliveries of share groups are not stored here');
}

/** The fallback when no {@link ShareStateStore} is configured. */
export const noShareState: ShareStateStore = {
  initialize: unavailable,
  read: unavailable,
  write: unavailable,
  summarize: async () => undefined,
  delete: unavailable,
};
