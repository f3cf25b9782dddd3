// Serves clusters below metadata level 4, which can store the first administrator only after their upgrade.

import { type MetadataStore, metadataLevel } from '@streambus/metadata';
import { type Logger, reportIfProgrammingError, toError } from '@streambus/runtime';

/** The first metadata level that supports users. */
export const usersFromLevel = 4;

export function createAfterUpgrade(
  user: string,
  create: () => Promise<void>,
  {
    store,
    logger,
    signal,
  }: {
    readonly store: Pick<MetadataStore, 'state' | 'subscribe'>;
    readonly logger: Logger;
    readonly signal: AbortSignal;
  },
): void {
  logger.info({ user }, 'the first administrator will be created when every broker runs this version');
  const unsubscribe = store.subscribe(() => {
    if (metadataLevel(store.state) < usersFromLevel) return;
    // Unsubscribe later, because the listener runs while a change is being applied.
    queueMicrotask(unsubscribe);
    create().catch((thrown: unknown) => {
      reportIfProgrammingError(thrown);
      if (!signal.aborted) logger.error({ err: toError(thrown), user }, 'cannot create the first administrator');
    });
  });
}
