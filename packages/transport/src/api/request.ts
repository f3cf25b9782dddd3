import type { SocketAddress } from '@streambus/runtime';

/** The process that sent a one-off request. */
export interface Asker {
  readonly address: SocketAddress;
  /** The names in its certificate, which is verified; empty without TLS. */
  readonly names: readonly string[];
}

/**
 * Handles a one-off request within the handshake timeout, and returns at most 8,192 bytes. If it throws, the error
 * is logged and the request is rejected. Any holder of a certificate from a trusted CA can send one, so check
 * {@link Asker.names}.
 */
export type RequestHandler = (request: Uint8Array, requester: Asker) => Promise<Uint8Array>;

/** @deprecated Use {@link RequestHandler}. */
export type AnswerQuestion = RequestHandler;
