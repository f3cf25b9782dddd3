import { type Connection, observeConnection } from '@streambus/runtime';

/** The protocol that the first received bytes indicate, if it is not Kafka's. */
export type ForeignProtocol = 'tls' | 'http' | undefined;

/** The content type of a TLS alert (RFC 8446 section 5.1), with which a TLS server responds to plaintext. */
const tlsAlert = 0x15;

/** Remembers the first bytes that arrive on a connection, to explain why a broker could not be understood. */
export function watchFirstBytes(connection: Connection): {
  readonly connection: Connection;
  answer(): ForeignProtocol;
} {
  let response: ForeignProtocol;
  let isFirst = true;
  const watched = observeConnection(connection, {
    onData(chunk) {
      if (isFirst) response = recognize(chunk);
      isFirst = false;
    },
  });
  return { connection: watched, answer: () => response };
}

function recognize(chunk: Uint8Array): ForeignProtocol {
  if (chunk[0] === tlsAlert && chunk[1] === 3) return 'tls';
  return String.fromCharCode(...chunk.subarray(0, 5)) === 'HTTP/' ? 'http' : undefined;
}
