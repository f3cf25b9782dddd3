import { X509Certificate } from 'node:crypto';
import { certificatesIn } from '@streambus/certificates';
import { type Connection, type Logger, TlsError } from '@streambus/runtime';

/**
 * The connections of a listener that have authenticated with a certificate. Removing a CA from the truststore is the only
 * way to revoke a certificate, so it closes them.
 */
export class TrustedConnections {
  readonly #logger: Logger;
  /** With their certificates in base64. Weak, because observing the close would put a wrapper in the path of all data. */
  readonly #connections = new Map<WeakRef<Connection>, string | undefined>();
  readonly #cleanup = new FinalizationRegistry<WeakRef<Connection>>((key) => this.#connections.delete(key));
  #authorities = '';
  #removals = 0;

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /**
   * Call this before a handshake, and the returned function after it, with the other side's certificate if it is known.
   * That function throws a TlsError if a CA was removed in between, because the handshake may have trusted it.
   */
  beginHandshake(): (connection: Connection, certificate?: Uint8Array) => void {
    const removals = this.#removals;
    return (connection, certificate) => {
      if (removals !== this.#removals) {
        connection.destroy();
        throw new TlsError('TLS_CLOSED', 'a CA was removed from the truststore during the handshake');
      }
      const key = new WeakRef(connection);
      this.#connections.set(key, certificate && Buffer.from(certificate).toString('base64'));
      this.#cleanup.register(connection, key);
    };
  }

  /**
   * Sets the trusted CAs. If one is gone, only certificates that a remaining root has signed keep their connections. The
   * chains of the others are not known here, so a new handshake has to decide.
   */
  trust(authorities = ''): void {
    const before = this.#authorities;
    this.#authorities = authorities;
    if (before === '' || before === authorities) return;
    const kept = certificatesIn(authorities);
    // A CA that is renewed with its key still verifies the same certificates.
    const removed = certificatesIn(before).filter((old) => !kept.some((ca) => ca.publicKey.equals(old.publicKey)));
    if (removed.length === 0) return;
    this.#removals++;
    this.#logger.info(
      { removed: removed.map(({ subject }) => subject) },
      'a CA was removed; closing the connections that may depend on it',
    );
    const roots = kept.filter((ca) => ca.subject === ca.issuer);
    for (const [certificate, entries] of Map.groupBy(this.#connections, ([, each]) => each)) {
      if (certificate !== undefined && isSignedBy(roots, certificate)) continue;
      for (const [key] of entries) {
        this.#connections.delete(key);
        key.deref()?.destroy();
      }
    }
  }
}

function isSignedBy(roots: readonly X509Certificate[], base64: string): boolean {
  const certificate = new X509Certificate(Buffer.from(base64, 'base64'));
  return roots.some((root) => certificate.checkIssued(root) && certificate.verify(root.publicKey));
}
