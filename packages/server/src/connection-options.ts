import type { Clock, Connection, Counter, Logger, PacedCalls, SocketAddress } from '@streambus/runtime';
import type { ClientQuotas, Principal } from '@streambus/security';
import type { LoginService } from './authentication/login-service.ts';
import type { BufferedMemory } from './buffered-memory.ts';
import type { ServeHttp } from './http-client.ts';
import type { MemoryBudget } from './memory-budget.ts';
import type { RequestTurns } from './request-turns.ts';
import type { ConnectionRefusal } from './server-metrics.ts';

/** A connection, and the principal from the client's TLS certificate. */
export interface IdentifiedConnection {
  readonly connection: Connection;
  readonly principal: Principal;
}

/** Options that all connections of a listener share. */
export interface ListenerOptions {
  /** The name of the listener, which handlers see. Default `PLAINTEXT`. */
  readonly listener?: string;
  /**
   * The advertised address, in which port 0 means the listener's port. If undefined, clients get the local address of
   * their connection.
   */
  readonly advertised: SocketAddress | undefined;
  /** Encrypts an accepted connection. Default: clients connect without TLS. */
  readonly secure?: ((connection: Connection) => Promise<IdentifiedConnection>) | undefined;
  /** If set, clients must authenticate first. Otherwise all clients are `anonymous`. */
  readonly login?: LoginService | undefined;
  /** Serves clients that speak HTTP. Default: their connections are closed. */
  readonly serveHttp?: ServeHttp | undefined;
}

export interface ConnectionOptions extends ListenerOptions {
  /** The largest request. Default 100 MiB. */
  readonly maxFrameBytes: number;
  /**
   * Maximum number of in-flight requests per connection. At this limit the server stops reading from it. Default 100.
   */
  readonly maxInflightRequests: number;
  /** The largest request of an unauthenticated client. Default 64 KiB, enough for long tokens. */
  readonly maxLoginFrameBytes?: number | undefined;
}

/** What all connections of a server share. */
export interface SharedDependencies {
  readonly budget: MemoryBudget;
  readonly buffered: BufferedMemory;
  readonly turns: RequestTurns;
  /** Spreads the cleanup of closed connections over several turns, because thousands can close at once. */
  readonly closing: PacedCalls;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Undefined: clients have no quotas. */
  readonly quotas: ClientQuotas | undefined;
  /** Authentication has succeeded or failed. @param mechanism - undefined if the client chose no known mechanism */
  onLogin(mechanism: string | undefined, isAccepted: boolean): void;
  /** An HTTP client has authenticated. */
  onHttpAuthenticated(): void;
  /** The server closed the connection. */
  onRefused(reason: ConnectionRefusal): void;
  readonly sentFileBytes: Counter;
  /** An assertion failed: the process must stop. */
  onFatal(error: Error): void;
}
