import type { ErrorName } from '@streambus/kafka';
import { type Clock, PacedCalls } from '@streambus/runtime';
import type {
  DeletedGroup,
  HeartbeatResponse,
  JoinGroupResponse,
  LeaveGroupResponse,
  OffsetCommitResponse,
  OffsetDeleteResponse,
  SyncGroupResponse,
} from '../api/requests.ts';
import type { CallToken, ResponseEffect } from '../state/effects.ts';
import { OpenCalls } from './open-calls.ts';

/** Limits the work per event loop turn: each response is encoded and sent, and a rebalance completes all at once. */
const deliveredPerTurn = 50;

/** The pending calls of each API, which wait for their responses. */
export class PendingResponses {
  readonly joins: OpenCalls<JoinGroupResponse>;
  readonly syncs: OpenCalls<SyncGroupResponse>;
  readonly heartbeats: OpenCalls<HeartbeatResponse>;
  readonly leaves: OpenCalls<LeaveGroupResponse>;
  readonly commits: OpenCalls<OffsetCommitResponse>;
  readonly offsetDeletes: OpenCalls<OffsetDeleteResponse>;
  readonly groupDeletes: OpenCalls<DeletedGroup>;
  readonly transactionEnds: OpenCalls<ErrorName>;
  readonly forgottenTopics: OpenCalls<'done'>;
  readonly managed: OpenCalls<object>;
  #lastToken = 0;

  constructor(clock: Clock) {
    const deliveries = new PacedCalls(clock, deliveredPerTurn);
    this.joins = new OpenCalls(deliveries);
    this.syncs = new OpenCalls(deliveries);
    this.heartbeats = new OpenCalls(deliveries);
    this.leaves = new OpenCalls(deliveries);
    this.commits = new OpenCalls(deliveries);
    this.offsetDeletes = new OpenCalls(deliveries);
    this.groupDeletes = new OpenCalls(deliveries);
    this.transactionEnds = new OpenCalls(deliveries);
    this.forgottenTopics = new OpenCalls(deliveries);
    this.managed = new OpenCalls(deliveries);
  }

  nextToken(): CallToken {
    return ++this.#lastToken as CallToken;
  }

  deliver(effect: ResponseEffect): void {
    switch (effect.api) {
      case 'JoinGroup':
        this.joins.respond(effect.token, effect.response);
        return;
      case 'SyncGroup':
        this.syncs.respond(effect.token, effect.response);
        return;
      case 'Heartbeat':
        this.heartbeats.respond(effect.token, effect.response);
        return;
      case 'LeaveGroup':
        this.leaves.respond(effect.token, effect.response);
        return;
      case 'OffsetCommit':
        this.commits.respond(effect.token, effect.response);
        return;
      case 'OffsetDelete':
        this.offsetDeletes.respond(effect.token, effect.response);
        return;
      case 'DeleteGroup':
        this.groupDeletes.respond(effect.token, effect.response);
        return;
      case 'EndTransaction':
        this.transactionEnds.respond(effect.token, effect.response);
        return;
      case 'ForgetTopics':
        this.forgottenTopics.respond(effect.token, effect.response);
        return;
      case 'managed':
        this.managed.respond(effect.token, effect.response);
        return;
    }
  }
}
