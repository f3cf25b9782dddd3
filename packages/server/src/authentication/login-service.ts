import type { SocketAddress } from '@streambus/runtime';
import type { Principal, SaslExchange } from '@streambus/security';

/** A client that is authenticating. */
export interface LoginClient {
  readonly remoteAddress: SocketAddress;
  /** Aborted when its connection is closed. */
  readonly signal: AbortSignal;
}

/** Authenticates the clients of a listener that requires it before any other request. */
export interface LoginService {
  /** The names of the SASL mechanisms that are offered to clients. */
  readonly mechanisms: readonly string[];
  /** The delay before a client is told that authentication failed, which slows down password guessing. */
  readonly failureDelayMs: number;
  /**
   * Time after which a client must reauthenticate, or is disconnected (KIP-368). Default 0: none, unless its
   * credentials expire.
   */
  readonly maxSessionMs?: number;
  /**
   * Whether the known credentials may be out of date. A refused client is then disconnected without an error, so that it
   * retries, and an accepted one must reauthenticate within five seconds. Default: never.
   */
  readonly isStale?: () => boolean;
  /**
   * Calls the listener once the credentials behind a principal are revoked, or at once if they already are. The server
   * then closes the connection. Default: sessions are never revoked.
   *
   * @param principal - the very object that an exchange has accepted
   * @returns a function that removes the listener
   */
  readonly onRevoked?: (principal: Principal, listener: () => void) => () => void;
  /** Starts a SASL exchange. @param mechanism - one of {@link mechanisms} */
  start(mechanism: string, client: LoginClient): SaslExchange;
}
