import { callPeer, commonVersion, manageMirrors } from '@streambus/broker-api';
import type { RequestOf, ResponseOf } from '@streambus/kafka';
import { highestLevelOf } from '@streambus/metadata';
import { reportIfProgrammingError, withDeadline } from '@streambus/runtime';
import type { MirrorDependencies } from '../ports/dependencies.ts';

/** Sends a mirror request to another broker. @returns undefined if it does not respond in time */
export async function callBroker(
  { peers, clock, store }: Pick<MirrorDependencies, 'peers' | 'clock' | 'store'>,
  broker: number,
  request: RequestOf<typeof manageMirrors>,
  timeoutMs: number,
): Promise<ResponseOf<typeof manageMirrors> | undefined> {
  try {
    const version = commonVersion(manageMirrors, highestLevelOf(store.state.brokers.get(broker)));
    return await withDeadline((signal) => callPeer(peers, broker, version, request, signal), { clock, timeoutMs });
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    return undefined;
  }
}
