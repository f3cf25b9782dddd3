import { type Connection, TlsError, toError } from '@streambus/runtime';
import { type ClientTlsOptions, secureClientConnection } from '@streambus/runtime/node';
import { ClientError } from '../support/errors/client-error.ts';
import type { TlsOptions } from '../support/options/connect-options.ts';

/**
 * Secures a connection to a broker whose certificate is for `host`.
 *
 * @throws TlsError; ClientError `CLIENT_INVALID` if Node refuses the options
 */
export async function secure(
  connection: Connection,
  host: string,
  tls: TlsOptions,
  timeoutMs: number,
): Promise<Connection> {
  const options: Record<string, unknown> = Object.fromEntries(
    Object.entries(tls).filter(([, value]) => value !== undefined),
  );
  if (tls.checkServerIdentity !== undefined) {
    // Node calls this callback in an event handler, where an exception would crash the process.
    options['checkServerIdentity'] = (name: string, certificate: object): Error | undefined => {
      try {
        return tls.checkServerIdentity?.(name, certificate);
      } catch (thrown) {
        return toError(thrown);
      }
    };
  }
  try {
    return await secureClientConnection(connection, host, options as ClientTlsOptions, timeoutMs);
  } catch (thrown) {
    if (thrown instanceof TlsError) throw thrown;
    connection.destroy();
    throw new ClientError('CLIENT_INVALID', `tls is not valid: ${toError(thrown).message}`, { cause: thrown });
  }
}
