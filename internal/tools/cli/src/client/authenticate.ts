import { apis, errorCodes, errorNameOf, type ProtocolClient } from '@streambus/kafka';
import { randomUuid } from '@streambus/runtime';
import { nodeRandom } from '@streambus/runtime/node';
import { exchangeClientMessages, type SaslCredentials, type SaslMechanism } from '@streambus/security';
import { AccessError } from './access-error.ts';

/** The broker refused the authentication, but another mechanism may work. */
export class MechanismError extends AccessError {
  /** The mechanisms of the broker, if it does not have the one that was tried. */
  readonly offered: readonly string[] | undefined;

  constructor(message: string, offered?: readonly string[]) {
    super(message);
    this.offered = offered;
  }
}

/** Every Kafka version since 1.0 supports these. */
const versions = { handshake: 1, authenticate: 0 } as const;

/**
 * Authenticates a connection. Only ApiVersions may have been sent before.
 *
 * @throws AccessError if the broker refuses it; other errors if the connection fails
 */
export async function authenticate(
  client: ProtocolClient,
  address: string,
  credentials: SaslCredentials,
  mechanism: SaslMechanism = 'SCRAM-SHA-512',
): Promise<void> {
  const handshake = await client.call(apis.saslHandshake, versions.handshake, { mechanism });
  if (handshake.errorCode === errorCodes.UNSUPPORTED_SASL_MECHANISM) {
    const offered = handshake.mechanisms.join(', ');
    throw new MechanismError(`${address} does not support ${mechanism}; allowed: ${offered}`, handshake.mechanisms);
  }
  if (handshake.errorCode === errorCodes.ILLEGAL_SASL_STATE)
    throw new AccessError(`${address} does not use SASL: omit --user, or use the port of a listener with SASL`);
  if (handshake.errorCode !== 0)
    throw new AccessError(`${address} refused authentication: ${errorNameOf(handshake.errorCode)}`);
  await exchangeClientMessages(mechanism, credentials, randomUuid(nodeRandom), async (message) => {
    const response = await client.call(apis.saslAuthenticate, versions.authenticate, { authBytes: message });
    if (response.errorCode === 0) return response.authBytes;
    if (response.errorCode !== errorCodes.SASL_AUTHENTICATION_FAILED || 'token' in credentials)
      throw new AccessError(
        `${address} refused authentication: ${response.errorMessage ?? errorNameOf(response.errorCode)}`,
      );
    throw new MechanismError(`${address} refused authentication as ${credentials.user}`);
  });
}
