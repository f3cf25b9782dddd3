import {
  type ConfigChange,
  createMetadataStateMachine,
  latestMetadataLevel,
  supportedFeatures,
} from '@streambus/metadata';
import { expect, it } from 'vitest';
import { makeBrokerConfig } from '../configuration/resolve.ts';
import { createLiveConfig } from './live-config.ts';

const key = 'log.cleaner.backoff.ms';

function setUp() {
  const machine = createMetadataStateMachine();
  const endpoints = [{ listener: 'kafka', host: 'h', port: 1 }];
  machine.apply({ kind: 'registerBroker', brokerId: 1, incarnation: 'a', endpoints, supportedFeatures });
  machine.apply({ kind: 'setFeatureLevel', name: 'streambus.metadata', level: latestMetadataLevel });
  const { config, follow } = createLiveConfig(makeBrokerConfig({ logCleanerBackoffMs: 7 }));
  const store = {
    get state() {
      return machine.state;
    },
    subscribe: (listener: Parameters<typeof machine.onDelta>[0]) => machine.onDelta(listener),
  };
  const change = (change: ConfigChange, brokerId?: number): void => {
    const addressee = brokerId === undefined ? {} : { brokerId };
    machine.apply({ kind: 'configureBroker', ...addressee, changes: [change] });
  };
  return { config, change, follow: () => follow(store) };
}

it('is what the broker was started with, until that is changed for all brokers, or for this one', () => {
  const { config, change, follow } = setUp();
  change({ operation: 'set', key, value: '8' });
  expect(config.logCleanerBackoffMs).toBe(7);
  const stop = follow();
  expect(config.logCleanerBackoffMs).toBe(8);
  change({ operation: 'set', key, value: '9' }, 1);
  expect(config.logCleanerBackoffMs).toBe(9);
  change({ operation: 'delete', key }, 1);
  expect(config.logCleanerBackoffMs).toBe(8);
  change({ operation: 'delete', key });
  expect(config.logCleanerBackoffMs).toBe(7);
  stop();
  change({ operation: 'set', key, value: '8' });
  expect(config.logCleanerBackoffMs).toBe(7);
});

it('keeps its value where a newer version has stored one that this version does not allow', () => {
  const { config, change, follow } = setUp();
  follow();
  change({ operation: 'set', key, value: 'sometimes' });
  expect(config.logCleanerBackoffMs).toBe(7);
});
