import { decodeEnvelope } from '../sessions/envelope.ts';
import {
  type AttemptId,
  type Condition,
  conditionOf,
  lookedUpTables,
  withoutCondition,
  withWholeTables,
} from './condition.ts';
import { decodeEntry, encodeEntry, hasLookups, isTransaction, type StoreEntry } from './entry.ts';

interface Writer extends AttemptId {
  readonly index: number;
  readonly session: number | undefined;
}

/** Invariant: `writers` has every entry of the leader's log after `since` that may write to the table, in order. */
interface History {
  since: number;
  readonly writers: Writer[];
}

/** Half of this still exceeds what one node has in flight, so trimming refuses no condition that holds. */
const maxWriters = 4096;

/** Nodes of 0.3.0 yield only to a claim of a range, for which they scan the table. So it is the last resort. */
const conflictsBeforeRangeClaim = 4;

/**
 * Checks the conditions of transactions with index lookups on the leader, before they are appended. An entry commits
 * only after exactly the entries that preceded it in this log (Raft's Log Matching property), so the verdict stays
 * true under later leaders.
 *
 * It follows a table from the first condition that names it in a term, and refuses what it cannot tell.
 */
export class Certifier {
  readonly #histories = new Map<string, History>();
  #term = 0;
  #nextIndex = 0;

  /** @returns what to append in place of the proposals, which are in their session envelopes */
  review(proposals: readonly Uint8Array[], term: number, firstIndex: number): readonly Uint8Array[] {
    // The log may have entries that have not passed here.
    if (term !== this.#term || firstIndex > this.#nextIndex) this.#histories.clear();
    // The core has dropped the previous proposals.
    else if (firstIndex < this.#nextIndex) {
      for (const { writers } of this.#histories.values())
        writers.length = writers.findLastIndex(({ index }) => index < firstIndex) + 1;
    }
    this.#term = term;
    this.#nextIndex = firstIndex + proposals.length;
    return proposals.map((proposal, at) => this.#reviewOne(proposal, firstIndex + at));
  }

  #reviewOne(proposal: Uint8Array, index: number): Uint8Array {
    if (proposal.length === 0) return proposal;
    const envelope = decodeEnvelope(proposal);
    if (!('data' in envelope)) return proposal;
    const { data } = envelope;
    if (this.#histories.size === 0 ? !hasLookups(data) : !isTransaction(data)) return proposal;
    const session = envelope.kind === 'stamped' ? envelope.stamp.id : undefined;
    const entry = decodeEntry(data);
    const condition = conditionOf(entry);
    const holds = condition === undefined || this.#holds(condition, lookedUpTables(entry.reads), session, index);
    if (holds) this.#record(entry, session, index);
    if (condition === undefined) return proposal;
    const header = proposal.subarray(0, proposal.length - data.length);
    return Buffer.concat([header, encodeEntry(holds ? withoutCondition(entry) : refused(entry))]);
  }

  #holds({ after, except }: Condition, tables: readonly string[], session: number | undefined, index: number): boolean {
    const excepted = new Map(except.map(({ id, conflicts }) => [id, conflicts]));
    const isExcepted = (writer: Writer): boolean =>
      session !== undefined && writer.session === session && excepted.get(writer.id) === writer.conflicts;
    const histories = tables.map((table) => this.#follow(table, index - 1));
    return histories.every(({ since, writers }) => {
      const last = writers.findLast((writer) => writer.index <= after || !isExcepted(writer));
      return since <= after && (last === undefined || last.index <= after);
    });
  }

  #follow(table: string, since: number): History {
    const history = this.#histories.get(table) ?? { since, writers: [] };
    this.#histories.set(table, history);
    return history;
  }

  #record({ id, conflicts, writes }: StoreEntry, session: number | undefined, index: number): void {
    for (const { table } of writes) {
      const history = this.#histories.get(table);
      if (history === undefined || history.writers.at(-1)?.index === index) continue;
      if (history.writers.push({ index, session, id, conflicts }) <= maxWriters) continue;
      history.since = history.writers.splice(0, maxWriters / 2).at(-1)?.index ?? index;
    }
  }
}

/** An entry with reads and no digest conflicts on every replica, and so claims the next turn. */
function refused(entry: StoreEntry): StoreEntry {
  const reads = entry.conflicts < conflictsBeforeRangeClaim ? entry.reads : withWholeTables(entry.reads);
  return { ...entry, reads, digest: '', writes: [] };
}
