import type { StoredOffsetsRecord } from '../../api/offsets-log.ts';
import type { SharePartitionKey, ShareStateSummary } from '../../api/share-state.ts';
import type { AppendFailure } from '../../partition/appends.ts';
import type { AppendId, CallToken, Moment } from '../../state/effects.ts';
import type { ResolvedShareStateOptions } from '../api/options.ts';
import {
  createPartitionState,
  type PartitionState,
  type ShareStateCounters,
  type ShareStateEffect,
  type ShareStateRequest,
  type Turn,
} from '../state/partition-state.ts';
import { firstUnfinishedOffset, summaryOf } from '../state/share-partition.ts';
import { cancelCall, onAppendDeadline, onAppended, onAppendFailed, respond } from './appends.ts';
import { forgetTopics, handleCall } from './calls.ts';
import { replayRecord } from './replay.ts';

export interface ShareStateFigures {
  readonly counters: Readonly<ShareStateCounters>;
  readonly states: number;
  readonly pendingCalls: number;
}

/**
 * The delivery states of one partition of `__share_group_state`: pure and synchronous. Each input returns effects,
 * which the driver executes in order. Every token gets exactly one response, unless it is cancelled.
 *
 * Invariants:
 * 1. A response is sent only once the state on which it is based is durable.
 * 2. Once a leader has read a state, no leader with a lower epoch writes it, whichever coordinator it asks.
 * 3. Records in the log are enough after compaction: the last snapshot of a state, and the last update after it.
 */
export class ShareStateCore {
  readonly #state: PartitionState;

  constructor(options: ResolvedShareStateOptions) {
    this.#state = createPartitionState(options);
  }

  /** Replays one record. Must precede all other inputs. Returns false for an unknown record type. */
  replay(record: StoredOffsetsRecord): boolean {
    return replayRecord(this.#state, record);
  }

  call(request: ShareStateRequest, token: CallToken, moment: Moment): ShareStateEffect[] {
    return this.#run(moment, (turn) => handleCall(turn, request, token));
  }

  /** Cancels a call: its token gets no response. */
  cancel(token: CallToken, moment: Moment): ShareStateEffect[] {
    return this.#run(moment, (turn) => cancelCall(turn, token));
  }

  /** Deletes some of the states of deleted topics. Call it again later, until {@link topicIds} has none of them. */
  forgetTopics(topicIds: Iterable<string>, moment: Moment): ShareStateEffect[] {
    return this.#run(moment, (turn) => forgetTopics(turn, topicIds));
  }

  /** Reports that an append is durable. */
  appended(appendId: AppendId, moment: Moment): ShareStateEffect[] {
    return this.#run(moment, (turn) => onAppended(turn, appendId));
  }

  /** Reports that an append failed or that its result is unknown. */
  appendFailed(appendId: AppendId, error: AppendFailure, moment: Moment): ShareStateEffect[] {
    return this.#run(moment, (turn) => onAppendFailed(turn, appendId, error));
  }

  /** Handles expired timers. */
  advance(moment: Moment): ShareStateEffect[] {
    return this.#run(moment, (turn) => {
      const { deadlines } = this.#state;
      for (let appendId = deadlines.takeDue(moment.monotonicMs); appendId !== undefined;) {
        onAppendDeadline(turn, appendId);
        appendId = deadlines.takeDue(moment.monotonicMs);
      }
    });
  }

  /** Unloads the partition: responds to all waiting calls with NOT_COORDINATOR. Must be the last input. */
  end(moment: Moment): ShareStateEffect[] {
    return this.#run(moment, (turn) => {
      for (const token of [...this.#state.calls.keys()]) respond(turn, token, { error: 'NOT_COORDINATOR' });
    });
  }

  /** When to call {@link advance} next, on the monotonic clock; may be slightly early. */
  get nextDeadlineMs(): number {
    return this.#state.deadlines.nextMs;
  }

  /** The topics that have a state, or whose deletion is not durable yet. */
  topicIds(): Iterable<string> {
    return this.#state.entries.topicIds();
  }

  /** The progress of all groups. The iteration may be interrupted by other inputs. */
  *progress(): Generator<
    SharePartitionKey & ShareStateSummary & { readonly unfinishedOffset: number },
    void,
    undefined
  > {
    const { entries } = this.#state;
    for (const topicId of entries.topicIds()) {
      for (const { key, state } of entries.ofTopic(topicId))
        if (state !== undefined) yield { ...key, ...summaryOf(state), unfinishedOffset: firstUnfinishedOffset(state) };
    }
  }

  figures(): ShareStateFigures {
    const { counters, entries, calls } = this.#state;
    return { counters, states: entries.size, pendingCalls: calls.size };
  }

  #run(moment: Moment, input: (turn: Turn) => void): ShareStateEffect[] {
    const turn: Turn = { state: this.#state, moment, effects: [] };
    input(turn);
    return turn.effects;
  }
}
