import { expectTypeOf, it } from 'vitest';
import type { BrokerConfig } from './broker-config.ts';
import type { FirstReleaseSetting, PublicBrokerConfig } from './public-config.ts';

it('requires no setting that was added after the first release', () => {
  expectTypeOf<Pick<BrokerConfig, FirstReleaseSetting>>().toExtend<PublicBrokerConfig>();
  expectTypeOf<keyof PublicBrokerConfig>().toEqualTypeOf<keyof BrokerConfig>();
});

it('can be read without a check for undefined, and passed as options', () => {
  const read = (config: PublicBrokerConfig): [number, boolean] => [
    config.jobCacheBytes,
    config.deleteSchemasTopicEnable,
  ];
  expectTypeOf(read).toBeCallableWith({} as BrokerConfig);
  expectTypeOf<PublicBrokerConfig>().toExtend<Partial<BrokerConfig>>();
});
