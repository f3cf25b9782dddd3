import type { ClientTlsOptions } from '@streambus/runtime/node';
import type { SaslCredentials, SaslMechanism } from '@streambus/security';

/** How a client secures its connections, and logs in. */
export interface ClientSecurity {
  /** Undefined: no TLS. */
  readonly tls?: ClientTlsOptions | undefined;
  /** Undefined: no authentication. */
  readonly credentials?: SaslCredentials | undefined;
  /** Undefined: one that the broker offers and the user has. */
  readonly mechanism?: SaslMechanism | undefined;
}
