import { assert } from '@streambus/runtime';
import type { Core } from '../core/core.ts';
import { enterRole, resetForTerm } from '../core/transitions.ts';
import { EntryType, emptyBytes } from '../types/entry.ts';
import { appendAsLeader } from './proposals.ts';

/** Becomes leader, and appends an empty entry to commit entries of earlier terms with it (section 3.6.2). */
export function becomeLeader(core: Core): void {
  assert(core.role !== 'follower', 'a follower takes over without an election');
  resetForTerm(core, core.term);
  core.leader = core.settings.id;
  enterRole(core, 'leader');
  const own = core.tracker.progress.get(core.settings.id);
  assert(own !== undefined, () => `node ${core.settings.id} leads and is not a member`);
  own.becomeReplicate();
  own.recentActive = true;
  // The uncommitted entries may have a membership change. Waiting for all of them is cheaper than searching.
  core.pendingConfIndex = core.log.lastIndex;
  const appended = appendAsLeader(core, [{ type: EntryType.normal, data: emptyBytes }]);
  assert(appended, 'the entry that begins a term was refused');
}
