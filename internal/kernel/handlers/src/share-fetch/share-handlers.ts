import { PacedCalls } from '@streambus/runtime';
import type { Handler } from '@streambus/server';
import type { BrokerAppendHooks } from '../records/produce-hooks.ts';
import type { BrokerServices } from '../services/services.ts';
import { DeadLetters } from './dead-letters/dead-letters.ts';
import { shareAcknowledgeHandler } from './share-acknowledge.ts';
import { shareFetchHandler } from './share-fetch.ts';
import { SharePartitions } from './share-partitions.ts';
import type { ShareServices } from './share-services.ts';
import { ShareSessions } from './share-sessions.ts';
import type { ShareHooks } from './shared-partition.ts';

/** One write completes the requests of all members, and continuing each of them takes about 0.1 ms. */
const continuedPerTurn = 32;

/** The handlers with which members of share groups receive records. */
export function shareFetchHandlers(
  services: BrokerServices & { readonly hooks: BrokerAppendHooks; readonly shareHooks?: ShareHooks },
): readonly Handler[] {
  const sessions = new ShareSessions(
    () => services.config.groupShareMaxShareSessions,
    () => services.stopping.aborted || services.isolation?.state === 'isolated',
    services.clock,
  );
  const sharePartitions = new SharePartitions({ ...services, deadLetters: new DeadLetters(services) });
  const continuations = new PacedCalls(services.clock, continuedPerTurn);
  const shared: ShareServices = { ...services, sessions, sharePartitions, continuations };
  return [shareFetchHandler(shared), shareAcknowledgeHandler(shared)] as readonly Handler[];
}
