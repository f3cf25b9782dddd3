import type { PeerRpc } from '@streambus/broker-api';
import type { TransactionCoordinator } from '@streambus/coordinator';
import { type Clock, getOrSet, type Logger, reportIfProgrammingError, toError } from '@streambus/runtime';
import { CoordinatorRequests } from './coordinator-requests.ts';
import { partitionKey, refuseAll, type TransactionCheck, type TransactionRefusals } from './transaction-check.ts';

/** Asks the coordinators of transactions whether partitions belong to an open transaction. */
export interface TransactionVerifier {
  /**
   * Never rejects: a coordinator that does not respond refuses all partitions with a retriable error.
   *
   * @param signal - aborted when the client no longer waits for the response
   */
  verify(request: TransactionCheck, signal: AbortSignal): Promise<TransactionRefusals>;
}

type OwnCoordinator = Pick<TransactionCoordinator, 'addPartitions'>;

export interface TransactionVerifierDependencies {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly peers: Pick<PeerRpc, 'call'>;
  /** Returns the coordinator of a transactional id if it is on this broker, otherwise the id of its broker, if there is one at the moment. */
  coordinatorOf(transactionalId: string): OwnCoordinator | number | undefined;
}

/** The version of AddPartitionsToTxn that brokers use. */
const apiVersion = 5;

/** How long a check waits for the markers of the producer's last transaction. */
const markerWaitMs = 1_000;

/**
 * Whether the coordinator responded before these markers were written, so as not to delay other transactions in the
 * request.
 */
function isWaiting(refusals: TransactionRefusals): boolean {
  return [...refusals.values()].includes('CONCURRENT_TRANSACTIONS');
}

/** Creates a verifier. It asks a coordinator on this broker directly, and others over the connection between brokers. */
export function createTransactionVerifier(dependencies: TransactionVerifierDependencies): TransactionVerifier {
  const byBroker = new Map<number, CoordinatorRequests>();

  const askHere = async (
    coordinator: OwnCoordinator,
    request: TransactionCheck,
    signal: AbortSignal,
  ): Promise<TransactionRefusals> => {
    const { adds, ...transaction } = request;
    try {
      const request = { ...transaction, verifyOnly: !adds, apiVersion };
      const { partitions } = await coordinator.addPartitions(request, { signal });
      const refused = partitions.filter(({ error }) => error !== 'NONE');
      return new Map(refused.map((partition) => [partitionKey(partition), partition.error]));
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      const { transactionalId } = request;
      dependencies.logger.debug({ err: toError(thrown), transactionalId }, 'cannot verify a transaction');
      return refuseAll(request, 'COORDINATOR_NOT_AVAILABLE');
    }
  };

  return {
    async verify(request, signal) {
      const coordinator = dependencies.coordinatorOf(request.transactionalId);
      if (coordinator === undefined) return refuseAll(request, 'COORDINATOR_NOT_AVAILABLE');
      if (typeof coordinator !== 'number') return askHere(coordinator, request, signal);
      const requests = getOrSet(byBroker, coordinator, () => new CoordinatorRequests(coordinator, dependencies));
      const untilMs = dependencies.clock.monotonicMs() + markerWaitMs;
      let refusals = await requests.ask(request, signal);
      while (isWaiting(refusals) && !signal.aborted && dependencies.clock.monotonicMs() < untilMs)
        refusals = await requests.ask(request, signal);
      return refusals;
    },
  };
}
