import { ClientError, type Login, type LoginExchange } from '@streambus/client/parts';
import { toError } from '@streambus/runtime';
import { KafkaJSNonRetriableError } from '../errors/errors.ts';
import { KafkaJSSASLAuthenticationError } from '../errors/state-errors.ts';
import type { KafkaConfig, Mechanism, SASLOptions, SaslAuthenticateArgs } from '../types/connection.ts';
import type { Logger } from '../types/logger.ts';

type BuiltIn<Name> = Extract<SASLOptions, { readonly mechanism: Name }>;

/** kafkajs authenticators write a length prefix before each request and expect one before each response. */
const lengthBytes = 4;

/** Converts the kafkajs `sasl` option for the client. @throws KafkaJSNonRetriableError for an unknown mechanism */
export function loginOf(sasl: NonNullable<KafkaConfig['sasl']>, logger: Logger): Login {
  if ('authenticationProvider' in sasl && typeof sasl.authenticationProvider === 'function')
    return ownMechanism(sasl, logger);
  // Mechanism names are case-insensitive.
  const mechanism = String(sasl.mechanism).toUpperCase();
  if (mechanism === 'PLAIN' || mechanism === 'SCRAM-SHA-256' || mechanism === 'SCRAM-SHA-512') {
    const { username, password } = sasl as BuiltIn<'plain'>;
    if (!username || typeof password !== 'string')
      throw new KafkaJSSASLAuthenticationError(`SASL ${mechanism}: username and password are required`);
    return { mechanism, username, password };
  }
  if (mechanism === 'OAUTHBEARER') return oauth(sasl as BuiltIn<'oauthbearer'>);
  if (mechanism === 'AWS') return aws(sasl as BuiltIn<'aws'>);
  const known = 'plain, scram-sha-256, scram-sha-512, oauthbearer, aws';
  throw new KafkaJSNonRetriableError(
    `there is no SASL mechanism ${JSON.stringify(sasl.mechanism)}; use one of ${known}, or a custom one with an authenticationProvider`,
  );
}

function ownMechanism({ mechanism, authenticationProvider }: Mechanism, logger: Logger): Login {
  const name = mechanism.toUpperCase();
  return retryingAuthentication(name, async ({ address, send }) => {
    const colon = address.lastIndexOf(':');
    const authenticator = authenticationProvider({
      host: address.slice(0, colon),
      port: Number(address.slice(colon + 1)),
      logger: logger.namespace(`SaslAuthenticator-${name}`),
      async saslAuthenticate<ParseResult>({ request, response }: SaslAuthenticateArgs<ParseResult>) {
        const reply = await send((await request.encode()).subarray(lengthBytes));
        if (response === undefined) return undefined;
        const length = Buffer.alloc(lengthBytes);
        length.writeInt32BE(reply.length);
        return response.parse(await response.decode(Buffer.concat([length, reply])));
      },
    });
    await authenticator.authenticate();
  });
}

/** Makes a failure of the application's code retriable, because the service that issues its credentials may recover. */
function retryingAuthentication(
  mechanism: string,
  exchangeMessages: (exchange: LoginExchange) => Promise<void>,
): Login {
  const authenticate = async ({ address, send }: LoginExchange): Promise<void> => {
    let brokerError: unknown;
    const observedSend: LoginExchange['send'] = (bytes) =>
      send(bytes).catch((thrown: unknown) => {
        brokerError = thrown;
        throw thrown;
      });
    try {
      await exchangeMessages({ address, send: observedSend });
    } catch (thrown) {
      // An authenticator may wrap the broker's error in one of its own.
      if (brokerError !== undefined) throw brokerError;
      const error = toError(thrown);
      const retriable = !('retriable' in error) || error.retriable !== false;
      const message = `cannot authenticate at ${address} with ${mechanism}: ${error.message}`;
      throw new ClientError('CLIENT_LOGIN', message, { cause: thrown, retriable });
    }
  };
  return { mechanism, authenticate };
}

function oauth({ oauthBearerProvider }: BuiltIn<'oauthbearer'>): Login {
  if (typeof oauthBearerProvider !== 'function')
    throw new KafkaJSSASLAuthenticationError('SASL OAUTHBEARER: oauthBearerProvider is required');
  const authenticate = async ({ send }: LoginExchange): Promise<void> => {
    const token: { readonly value: string; readonly extensions?: Readonly<Record<string, string>> } =
      await oauthBearerProvider();
    if (!token?.value) throw new KafkaJSSASLAuthenticationError('oauthBearerProvider returned no token');
    const extensions = Object.entries(token.extensions ?? {}).map(([key, value]) => `${key}=${value}\u0001`);
    // RFC 7628: an empty response means success. Anything else is an error, which the client must acknowledge.
    const reply = await send(Buffer.from(`n,,\u0001auth=Bearer ${token.value}\u0001${extensions.join('')}\u0001`));
    if (reply.length > 0) await send(Buffer.from('\u0001'));
  };
  return retryingAuthentication('OAUTHBEARER', authenticate);
}

function aws({ authorizationIdentity, accessKeyId, secretAccessKey, sessionToken = '' }: BuiltIn<'aws'>): Login {
  if (!authorizationIdentity || !accessKeyId || !secretAccessKey)
    throw new KafkaJSSASLAuthenticationError(
      'SASL AWS: authorizationIdentity, accessKeyId and secretAccessKey are required',
    );
  const parts = [authorizationIdentity, accessKeyId, secretAccessKey, sessionToken];
  return { mechanism: 'AWS', authenticate: async ({ send }) => void (await send(Buffer.from(parts.join('\0')))) };
}
