import { readFileSync } from 'node:fs';
import kafkajs, { type Kafka, type KafkaConfig } from 'kafkajs';

// Where a connection ends at the wrong moment kafkajs rejects a promise without a handler, which applications have to tolerate.
process.on('unhandledRejection', (thrown) => {
  if (!(thrown instanceof kafkajs.KafkaJSError)) throw thrown;
});

/** For how long it waits between attempts. */
export const retry = { initialRetryTime: 50, maxRetryTime: 1000, retries: Number.MAX_SAFE_INTEGER } as const;

/** kafkajs as it comes, but for how long it waits between attempts: by default a client that was unlucky would sit out most of a short run. */
export function connectKafkajs(bootstrap: string, clientId: string, options: Partial<KafkaConfig> = {}): Kafka {
  return new kafkajs.Kafka({
    clientId,
    brokers: bootstrap.split(','),
    logLevel: kafkajs.logLevel.NOTHING,
    retry,
    ...security(),
    ...options,
  });
}

/** TLS and a login, if the environment has a `ClientAccess`. */
function security(): Pick<KafkaConfig, 'ssl' | 'sasl'> {
  const { CLIENT_USER: username, CLIENT_PASSWORD: password = '', CLIENT_AUTHORITY: ca = '' } = process.env;
  if (username === undefined) return {};
  return { ssl: { ca: readFileSync(ca) }, sasl: { mechanism: 'scram-sha-256', username, password } };
}
