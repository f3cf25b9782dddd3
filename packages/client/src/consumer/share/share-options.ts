import { isObject } from '@streambus/runtime';
import { isTopicName } from '../../records/topics/topic.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import type { Login } from '../../support/options/connect-options.ts';
import type { ShareTlsOptions } from '../../support/options/node-types.ts';
import { checkOptions, type OptionRule } from '../../support/options/option-rules.ts';
import type { ShareError } from './share-error.ts';

/** The SASL credentials of a `ShareConsumer`. */
export type ShareLogin = Login;

/** Options of a `ShareConsumer`. */
export interface ShareConsumerOptions {
  /** `HOST:PORT` of one or more brokers of the cluster. The others are found through them. */
  readonly brokers: readonly string[];
  /** The group that shares the records. Each record is given to one of its consumers. */
  readonly groupId: string;
  readonly topics: readonly string[];
  /**
   * Begins with the oldest record of each topic when the group is new, by the group's setting
   * `share.auto.offset.reset`. This needs permission to change the settings of the group. Default false: the group's
   * setting applies, which is `latest` unless it was changed.
   */
  readonly fromBeginning?: boolean;
  /** Names this program in the broker's logs and quotas. Default `streambus`. */
  readonly clientId?: string;
  /** True to use TLS, or options of Node's `tls.connect`: `ca`, `cert`, `key`. Default: no TLS. */
  readonly tls?: boolean | ShareTlsOptions;
  /** Default: no authentication. */
  readonly sasl?: ShareLogin;
  /** The timeout of a single request, in milliseconds, after which the consumer reconnects. Default 30,000. */
  readonly requestTimeoutMs?: number;
  /**
   * The backoff before a record whose handler threw is redelivered, in milliseconds. It doubles with each delivery, up
   * to 5 minutes. Default 1000; 0 redelivers at once.
   */
  readonly retryDelayMs?: number;
  /**
   * Verifies the checksum of each batch. The records of a corrupt one are not delivered, and `onError` is called.
   * Default true.
   */
  readonly checkCrcs?: boolean;
  /**
   * Fetches records before a handler is free, which is much faster for quick handlers. Default: only from StreamBus,
   * which takes unused records back without counting their delivery. With `true` on Apache Kafka, each prefetched record
   * loses one of its deliveries when the consumer stops.
   */
  readonly prefetch?: boolean;
  /**
   * Receives the errors that the consumer cannot throw: handler errors, and broker problems while it keeps retrying.
   * Default: they are emitted as process warnings, which Node.js prints.
   */
  readonly onError?: (error: ShareError) => void;
}

const isText = (value: unknown): boolean => typeof value === 'string' && value !== '';
/** These are validated together with the connection options. */
const unchecked: OptionRule = { allowed: 'as for connect', isAllowed: () => true };

const rules: { readonly [Name in keyof ShareConsumerOptions]-?: OptionRule } = {
  brokers: unchecked,
  clientId: unchecked,
  tls: unchecked,
  sasl: unchecked,
  requestTimeoutMs: unchecked,
  groupId: { allowed: 'a non-empty string', isAllowed: isText },
  topics: {
    allowed: "an array of names such as ['orders'], of letters, digits, dots, hyphens and underscores",
    isAllowed: (value) => Array.isArray(value) && value.length > 0 && value.every(isTopicName),
  },
  fromBeginning: { allowed: 'true or false', isAllowed: (value) => typeof value === 'boolean' },
  checkCrcs: { allowed: 'true or false', isAllowed: (value) => typeof value === 'boolean' },
  prefetch: { allowed: 'true or false', isAllowed: (value) => typeof value === 'boolean' },
  retryDelayMs: {
    allowed: 'a number of milliseconds, 0 or more',
    isAllowed: (value) => typeof value === 'number' && value >= 0 && Number.isFinite(value),
  },
  onError: { allowed: 'a function', isAllowed: (value) => typeof value === 'function' },
};

/** @throws ClientError `CLIENT_INVALID` that names every problem */
export function checkShareOptions(options: ShareConsumerOptions): void {
  // Unlike elsewhere in the client this is an error, because the `streambus` package reports it as CONFIG_UNKNOWN_KEY.
  const unknown = Object.keys(isObject(options) ? options : {}).find((name) => !Object.hasOwn(rules, name));
  if (unknown !== undefined)
    throw new ClientError(
      'CLIENT_INVALID',
      `ShareConsumer has no option ${unknown}; allowed: ${Object.keys(rules).join(', ')}`,
    );
  checkOptions('ShareConsumer', options, rules, ['brokers', 'groupId', 'topics']);
}
