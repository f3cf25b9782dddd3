import type { MetadataState, MetadataStore } from '@streambus/metadata';
import { parseSetting } from '../configuration/resolve.ts';
import type { BrokerConfig } from '../registry/broker-config.ts';
import { propertyOf } from '../registry/config-key.ts';
import { liveKeys } from '../registry/settings.ts';

/** A configuration that includes changes at runtime. */
export interface LiveConfig {
  /** Read the settings of {@link liveKeys} from here whenever they are needed. */
  readonly config: BrokerConfig;
  /** Applies changes of the metadata until the returned function is called. */
  follow(store: Pick<MetadataStore, 'state' | 'subscribe'>): () => void;
}

/** Makes the live configuration of a broker that was started with `started`. */
export function createLiveConfig(started: BrokerConfig): LiveConfig {
  let changed: Partial<Record<keyof BrokerConfig, unknown>> = {};
  const getters = liveKeys.map(propertyOf).map((property) => {
    const get = (): unknown => changed[property] ?? started[property];
    return [property, { get, enumerable: true }] as const;
  });
  const read = (state: MetadataState): void => {
    const own = state.brokers.get(started.nodeId)?.configs;
    changed = Object.fromEntries(
      liveKeys.map((key) => {
        const text = own?.get(key) ?? state.clusterConfigs.get(key);
        return [propertyOf(key), text === undefined ? undefined : parseSetting(key, text)];
      }),
    );
  };
  return {
    config: Object.create(started, Object.fromEntries(getters)) as BrokerConfig,
    follow(store) {
      read(store.state);
      return store.subscribe((delta, state) => {
        if (delta.clusterConfigsChanged || delta.brokersChanged.includes(started.nodeId)) read(state);
      });
    },
  };
}
