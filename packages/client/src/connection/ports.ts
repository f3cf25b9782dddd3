import {
  type Clock,
  type Connection,
  is,
  type Logger,
  type Random,
  type Rule,
  reworded,
  type SocketAddress,
} from '@streambus/runtime';
import type { Signal } from '../support/options/node-types.ts';

/** Fields of a Produce response that a `SentRecord` does not have. */
export interface ProducedBatch {
  readonly logStartOffset: number;
  /** -1 unless the topic uses log append time. */
  readonly logAppendTimeMs: number;
}

/** Called when a request is sent. The function that it returns gets the size of the response in bytes, or an error. */
export type RequestObserver = (
  api: { readonly key: number; readonly name: string },
  version: number,
  correlationId: number,
) => (outcome: number | Error) => void;

/** The client's access to its environment. A simulation injects its own implementation. */
export interface ClientPorts {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /**
   * Opens a connection, secured if the client uses TLS.
   *
   * @param signal - aborts the attempt
   * @throws NetworkError or TlsError
   */
  dial(address: SocketAddress, timeoutMs: number, signal?: Signal): Promise<Connection>;
  /** Returns `HOST:PID`, by which the workers of queues identify themselves to operators. */
  processName?(): string;
  /** Observes each successful Produce response of a partition, before its sends resolve. */
  onProduced?(topic: string, partition: number, response: ProducedBatch): void;
  /** Returns the observer of the requests of a new connection. @param address - `HOST:PORT` */
  observeRequests?(address: string): RequestObserver;
}

export const portsRule: Rule = reworded(is.withMethods('', 'dial'), 'an object with clock, random, logger and dial');
