// Serves followers of earlier versions, which acknowledge a leader that lacks committed entries instead of refusing it.

import type { Message } from '../types/message.ts';
import type { Core } from './core.ts';

/** Handles a follower that acknowledges more entries than this leader has. */
export function noteLonger(core: Core, { from, index }: Message): void {
  if (core.refusedTerm === core.term) return;
  core.refusedTerm = core.term;
  core.logger.error(
    { follower: from, committed: index, lastIndex: core.log.lastIndex, term: core.term },
    'raft leader lacks entries that a follower has committed, because a voter has lost the end of its log. Remove the follower, and add it again on an empty directory',
  );
}
