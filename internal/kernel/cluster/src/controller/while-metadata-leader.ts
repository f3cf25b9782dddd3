import { type Leadership, type LeadershipSource, whileLeader } from '@streambus/raft-node';
import { fallbackTo } from '@streambus/runtime';

export type { LeadershipSource };

/**
 * Runs a task whenever this broker is the leader of the metadata quorum and has applied all committed metadata.
 *
 * @param begin - starts the task and returns a function that stops it
 * @returns a function that stops the task permanently
 */
export function whileMetadataLeader(node: LeadershipSource, begin: () => () => void): () => void {
  const stopping = new AbortController();
  const run = ({ signal }: Leadership): void => {
    const end = begin();
    if (signal.aborted) end();
    else signal.addEventListener('abort', () => end());
  };
  // The broker handles the failure of its node elsewhere.
  whileLeader(node, run, { signal: stopping.signal }).catch(fallbackTo(undefined));
  return () => stopping.abort();
}
