import type { CallLimits, RequestFor } from '@streambus/client/admin';
import { type BrokerConnection, ConnectionError } from '@streambus/client/connection';
import { type Api, KafkaError, type ResponseOf, versionsOf } from '@streambus/kafka';
import { fallbackTo, rethrowProgrammingError } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { CliError } from '../base/errors.ts';
import type { ClientConnection } from './client-connection.ts';
import { contactCluster, requireBroker } from './first-contact.ts';
import { describeFailure, openBroker } from './open-broker.ts';
import { isRead, unlessLost } from './silent-brokers.ts';

/** StreamBus's own APIs begin here. Brokers do not advertise them. */
const firstOwnKey = 1000;

interface FailedCall {
  readonly failure: unknown;
  /** Whether the request has failed, and not the attempt to connect. */
  readonly wasOpen: boolean;
}

/**
 * One or more broker addresses. A request goes to the first that responds, in the newest version that both sides
 * support.
 */
export class Endpoint {
  /** The beginning of error messages. */
  readonly what: string;
  readonly #given: ClientConnection;
  readonly #confirmWithinMs: number | undefined;
  /** By address. */
  readonly #idle = new Map<string, BrokerConnection>();
  /** Tried last, so that a broker that goes silent delays a long command only once. */
  readonly #failed = new Set<string>();
  #reached: Promise<ClientConnection> | undefined;

  /** @param confirmWithinMs - see {@link contactCluster} */
  constructor(connection: ClientConnection, what: string, confirmWithinMs?: number) {
    this.#confirmWithinMs = confirmWithinMs;
    this.#given = connection;
    this.what = what;
  }

  /** The connection, with the SASL mechanism that works. @throws CliError that describes each address */
  connection(): Promise<ClientConnection> {
    this.#reached ??= contactCluster(this.#given, this.what, this.#confirmWithinMs).then(
      ({ connection, address, broker }) => {
        this.#release(address, broker);
        return connection;
      },
    );
    return this.#reached;
  }

  /** @throws CliError if no address responds */
  async call<A extends Api>(api: A, request: RequestFor<A>, limits: CallLimits): Promise<ResponseOf<A>> {
    const connection = await this.connection();
    const failures: string[] = [];
    let lackingCount = 0;
    const rank = (address: string): number => Number(this.#failed.has(address));
    const addresses = connection.bootstrapBrokers.toSorted((one, other) => rank(one) - rank(other));
    for (const [index, address] of addresses.entries()) {
      const sent = this.#send(address, connection, api, request, limits);
      const remaining = { ...connection, bootstrapBrokers: addresses.slice(index), onUnconfirmed: undefined };
      const isOvertaken = async () => (await requireBroker(remaining, this.what)).bootstrapBrokers[0] !== address;
      let result = await (index < addresses.length - 1 && isRead(api, request) ? unlessLost(sent, isOvertaken) : sent);
      if (result === undefined) {
        this.#failed.add(address);
        failures.push(`${address} does not respond`);
        continue;
      }
      // An isolated broker closes connections to send clients away, but serves a new one for a moment.
      if ('failure' in result && wasClosed(result) && isRead(api, request))
        result = await this.#send(address, connection, api, request, limits);
      if ('response' in result) return result.response;
      if (!wasClosed(result)) this.#failed.add(address);
      const lacksApi = await this.#lacksApi(address, api, result);
      if (lacksApi) lackingCount++;
      failures.push(lacksApi ? `${address} ${unknownRequest}` : explain(address, result, connection));
    }
    const message = `${this.what}: no StreamBus broker responds: ${failures.join('; ')}; name another with --bootstrap`;
    // A broker that did not respond may have the API.
    throw new (lackingCount === addresses.length ? UnknownRequestError : CliError)('CLI_FAILED', message);
  }

  async #send<A extends Api>(
    address: string,
    connection: ClientConnection,
    api: A,
    request: RequestFor<A>,
    limits: CallLimits,
  ): Promise<{ readonly response: ResponseOf<A> } | FailedCall> {
    let broker = this.#takeIdle(address);
    try {
      broker ??= await openBroker(address, connection);
      const version = limits.version ?? this.#negotiate(broker, api, limits.maxVersion);
      return { response: await broker.call(api, request, { version }) };
    } catch (failure) {
      rethrowProgrammingError(failure);
      const wasOpen = broker !== undefined;
      // Another address would not help with an error of the request.
      if (wasOpen && !(failure instanceof ConnectionError)) throw failure;
      return { failure, wasOpen };
    } finally {
      if (broker !== undefined) this.#release(address, broker);
    }
  }

  #takeIdle(address: string): BrokerConnection | undefined {
    const broker = this.#idle.get(address);
    this.#idle.delete(address);
    return broker?.isClosed === false ? broker : undefined;
  }

  /** Keeps a connection until the next turn of the event loop, for a request that follows at once. */
  #release(address: string, broker: BrokerConnection): void {
    this.#takeIdle(address)?.close();
    this.#idle.set(address, broker);
    nodeClock.nextTurn(() => this.#takeIdle(address)?.close());
  }

  #negotiate(broker: BrokerConnection, api: Api, maxVersion = Number.POSITIVE_INFINITY): number {
    if (api.key >= firstOwnKey) return Math.min(versionsOf(api).maxServedVersion, maxVersion);
    const version = broker.versionOf(api, maxVersion);
    if (version !== undefined) return version;
    const reason = `${broker.address} does not support ${api.name}; its version is too old, or the cluster is being upgraded`;
    throw new CliError('CLI_FAILED', `${this.what}: ${reason}`);
  }

  /** A broker closes the connection when it receives an unknown request, and still accepts a new one. */
  async #lacksApi(address: string, api: Api, call: FailedCall): Promise<boolean> {
    if (api.key < firstOwnKey || !wasClosed(call) || call.failure.cause instanceof KafkaError) return false;
    const running = await openBroker(address, await this.connection()).catch(fallbackTo(undefined));
    running?.close();
    return running !== undefined;
  }
}

function explain(address: string, call: FailedCall, { requestTimeout }: ClientConnection): string {
  if (!wasClosed(call)) return describeFailure(address, call.failure, requestTimeout);
  return call.failure.cause instanceof KafkaError
    ? `${address} does not respond like a StreamBus broker`
    : `${address} closed the connection without a response`;
}

const unknownRequest = 'does not know this request; upgrade it first if it is an earlier version of StreamBus';

/** The brokers at all addresses run, but lack one of StreamBus's own APIs. */
export class UnknownRequestError extends CliError {}

function wasClosed(call: FailedCall): call is FailedCall & { readonly failure: ConnectionError } {
  return call.wasOpen && call.failure instanceof ConnectionError && call.failure.problem !== 'timeout';
}
