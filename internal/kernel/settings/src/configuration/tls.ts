import type { BrokerConfig } from '../registry/broker-config.ts';
import { type ConfigKey, propertyOf } from '../registry/config-key.ts';
import { configOfListener, listenerKey, plainName } from '../registry/listener-keys.ts';
import type { ClientListener } from './listeners.ts';

/** The settings of a listener with TLS. */
export interface ListenerTls {
  readonly config: BrokerConfig;
  /** With SASL, client certificates can only be configured per listener, as in Kafka (KIP-684). */
  readonly clientAuth: BrokerConfig['sslClientAuth'];
  /** The key that has the listener's value of a setting, for messages. */
  keyOf(key: ConfigKey): string;
}

/** The settings of a listener with TLS; undefined for one without. */
export function tlsOfListener(
  config: BrokerConfig,
  { name, protocol }: Pick<ClientListener, 'name' | 'protocol'>,
): ListenerTls | undefined {
  if (!protocol.endsWith('SSL')) return undefined;
  const own = config.listenerSettings?.[plainName(name)] ?? {};
  const merged = configOfListener(config, name);
  return {
    config: merged,
    clientAuth: protocol === 'SASL_SSL' ? (own.sslClientAuth ?? 'none') : merged.sslClientAuth,
    keyOf(key) {
      return Object.hasOwn(own, propertyOf(key)) ? listenerKey({ listener: name, key }) : key;
    },
  };
}

/** The location of a key store or trust store, as `loadCredentials` of `@streambus/certificates` takes it. */
interface StoreSource {
  readonly from: { readonly path: string } | { readonly text: string };
  readonly type: BrokerConfig['sslKeystoreType'];
  readonly password: string | undefined;
  readonly keyPassword?: string | undefined;
  readonly settings: { readonly from: string; readonly password: string; readonly keyPassword?: string };
}

/** The stores of a listener with TLS. Undefined where the settings name none. */
export function storesOf({ config, keyOf }: Pick<ListenerTls, 'config' | 'keyOf'>): {
  readonly keyStore: StoreSource | undefined;
  readonly trustStore: StoreSource | undefined;
} {
  const { sslKeystoreLocation, sslKeystoreKey, sslKeystoreCertificateChain } = config;
  const { sslTruststoreLocation, sslTruststoreCertificates } = config;
  const pem =
    sslKeystoreKey && sslKeystoreCertificateChain && `${sslKeystoreKey.reveal()}\n${sslKeystoreCertificateChain}`;
  const ownFrom = sourceOf(sslKeystoreLocation, pem);
  const trustFrom = sourceOf(sslTruststoreLocation, sslTruststoreCertificates);
  return {
    keyStore: ownFrom && {
      from: ownFrom,
      type: config.sslKeystoreType,
      password: config.sslKeystorePassword?.reveal(),
      keyPassword: config.sslKeyPassword?.reveal(),
      settings: {
        from: keyOf(sslKeystoreLocation === undefined ? 'ssl.keystore.key' : 'ssl.keystore.location'),
        password: keyOf('ssl.keystore.password'),
        keyPassword: keyOf('ssl.key.password'),
      },
    },
    trustStore: trustFrom && {
      from: trustFrom,
      type: config.sslTruststoreType,
      password: config.sslTruststorePassword?.reveal(),
      settings: {
        from: keyOf(sslTruststoreLocation === undefined ? 'ssl.truststore.certificates' : 'ssl.truststore.location'),
        password: keyOf('ssl.truststore.password'),
      },
    },
  };
}

function sourceOf(path: string | undefined, text: string | undefined): StoreSource['from'] | undefined {
  if (path !== undefined) return { path };
  return text === undefined ? undefined : { text };
}
