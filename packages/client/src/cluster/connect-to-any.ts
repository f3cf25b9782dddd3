import type { Clock, SocketAddress } from '@streambus/runtime';
import type { BrokerConnection } from '../connection/broker-connection.ts';
import { type ClientError, copyError } from '../support/errors/client-error.ts';

/** The next address is tried when the current one has not responded for this long. */
const headStartMs = 300;

/**
 * Connects to the first of several brokers that responds. Attempts are staggered, so that a dead address costs little
 * and a healthy cluster gets only one connection.
 *
 * @throws ClientError with the reasons of all addresses; not `retriable` if one of them needs action by the user
 */
export function connectToAny(
  addresses: readonly SocketAddress[],
  clock: Clock,
  connect: (address: SocketAddress) => Promise<BrokerConnection>,
): Promise<BrokerConnection> {
  return new Promise((resolve, reject) => {
    const failures: ClientError[] = [];
    let next = 0;
    const begin = (): void => {
      const address = addresses[next++];
      if (address === undefined) return;
      const timer = clock.setTimer(headStartMs, begin);
      connect(address).then(
        (connection) => {
          timer.cancel();
          next = addresses.length;
          resolve(connection);
        },
        (thrown: ClientError) => {
          timer.cancel();
          failures.push(thrown);
          if (failures.length === addresses.length) reject(combine(failures));
          else begin();
        },
      );
    };
    begin();
  });
}

function combine(failures: readonly ClientError[]): ClientError {
  const final = failures.find(({ retriable }) => !retriable);
  if (final !== undefined) return final;
  // The addresses come in random order. Sorting gives the same problem the same message each time.
  const messages = [...new Set(failures.map(({ message }) => message))].toSorted();
  const first = failures.find(({ message }) => message === messages[0]) as ClientError;
  return messages.length === 1 ? first : copyError(first, { message: messages.join('; ') });
}
