import type { PacedCalls } from '@streambus/runtime';
import type { BrokerServices } from '../services/services.ts';
import type { SharePartitions } from './share-partitions.ts';
import type { ShareSessions } from './share-sessions.ts';

/** Services shared by the handlers of share group members' requests. */
export interface ShareServices
  extends Pick<
    BrokerServices,
    'authorizer' | 'clock' | 'config' | 'elections' | 'meters' | 'store' | 'stopping' | 'groupSettings'
  > {
  readonly sessions: ShareSessions;
  readonly sharePartitions: SharePartitions;
  /** Continues requests that waited for the same write or the same time. */
  readonly continuations: PacedCalls;
}

/** The fields of a response without partitions. */
export const emptyResponse = {
  throttleTimeMs: 0,
  errorCode: 0,
  acquisitionLockTimeoutMs: 0,
  responses: [],
  nodeEndpoints: [],
} as const;

/** Kafka's value for a partition response that names no other leader. */
export const noLeader = { leaderId: 0, leaderEpoch: 0 } as const;
