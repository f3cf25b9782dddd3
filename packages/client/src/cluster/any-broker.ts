import { type Clock, formatAddress, type SocketAddress } from '@streambus/runtime';
import type { BrokerConnection } from '../connection/broker-connection.ts';
import { ClientError } from '../errors/client-error.ts';

/** An address that does not answer delays the next one by this. */
const headStartMs = 300;

/**
 * Connects to the first of several brokers that answers. Each attempt has a head start over the next one, so that one dead address
 * costs little and a healthy cluster gets one connection.
 *
 * @throws ClientError with the reasons of all addresses; not `retriable` if one of them can only be solved by the user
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
          if (failures.length === addresses.length) reject(combine(addresses, failures));
          else begin();
        },
      );
    };
    begin();
  });
}

function combine(addresses: readonly SocketAddress[], failures: readonly ClientError[]): ClientError {
  const final = failures.find(({ retriable }) => !retriable);
  if (final !== undefined) return final;
  // The addresses come in any order. The same problem has the same words each time.
  const [first] = failures.toSorted((one, other) => (one.message < other.message ? -1 : 1));
  if (first !== undefined && failures.length === 1) return first;
  const message = `no broker responds at ${addresses.map(formatAddress).toSorted().join(', ')}: ${first?.message}`;
  return new ClientError(first?.code ?? 'CLIENT_UNREACHABLE', message, { cause: first, retriable: true });
}
