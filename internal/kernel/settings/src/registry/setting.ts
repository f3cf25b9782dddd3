import type { SocketAddress, Strictness } from '@streambus/runtime';
import type { ListenerAddress, ProtocolMap } from '../values/listener-address.ts';
import type { PeerAddress } from '../values/peer-address.ts';
import type { Secret } from '../values/secret.ts';
import type { ValueRule } from '../values/value-type.ts';

/** The headings of the documentation, in their order. */
export const sections = [
  'Broker',
  'Listeners',
  'Security',
  'TLS',
  'Cluster',
  'Connections and requests',
  'Topics',
  'Defaults of topic settings',
  'Logs',
  'Backup',
  'Consumer groups and producers',
  'Consumer groups with group.protocol=consumer',
  'Share groups',
  'Streams groups',
  'Transactions',
  'Schedules and deduplication',
  'Logging',
] as const;

/** A setting of the broker. */
export type Setting = ValueRule & {
  readonly section: (typeof sections)[number];
  /** The default, as a user would write it. */
  readonly default: string;
  /**
   * A few sentences of plain text. Do not repeat the unit, the range or the default: they are added. Reasons, examples
   * and links go to `documentation/broker-explanations.ts`.
   */
  readonly documentation: string;
  /** Whether a listener can have a value of its own: `listener.name.outside.ssl.client.auth`. */
  readonly isForListeners?: boolean;
  /** Whether it can be changed at runtime, with `streambus cluster settings`. Code must read it from a `LiveConfig` then. */
  readonly isDynamic?: boolean;
  /** The default of Apache Kafka 4.4 if it differs. */
  readonly kafkaDefault?: string;
  /** The settings of Apache Kafka that this one replaces, if Kafka has other names. */
  readonly kafkaNames?: readonly string[];
  /** How the values differ from those of Kafka. */
  readonly kafkaNote?: string;
  /** For a limit: what happens when it is reached. */
  readonly atLimit?: string;
};

type BaseValue<S> = S extends { readonly type: 'integer' | 'nodeId' }
  ? number
  : S extends { readonly type: 'boolean' }
    ? boolean
    : S extends { readonly type: 'strictness' }
      ? Strictness
      : S extends { readonly type: 'choice'; readonly values: readonly (infer Word)[] }
        ? Word
        : S extends { readonly type: 'secret' }
          ? Secret
          : S extends { readonly type: 'choices'; readonly values: readonly (infer Word)[] }
            ? readonly Word[]
            : S extends { readonly type: 'text' }
              ? string
              : S extends { readonly type: 'address' }
                ? SocketAddress
                : S extends { readonly type: 'listeners' }
                  ? readonly ListenerAddress[]
                  : S extends { readonly type: 'protocolMap' }
                    ? ProtocolMap
                    : S extends { readonly type: 'peers' }
                      ? readonly PeerAddress[]
                      : never;

/** The type of a setting's value. */
export type SettingValue<S> = BaseValue<S> | (S extends { readonly none: unknown } ? undefined : never);
