import { emptyState } from '@streambus/metadata';
import { expect, it } from 'vitest';
import { createTopicConfigs } from './topic-configs.ts';

it.each([
  ['true', false],
  ['false', true],
])(
  'with the default log.cleanup.policy=compact and remote.storage.enable=%s, compaction is %s',
  (isRemote, compacted) => {
    const config = {
      nodeId: 1,
      flushIntervalMs: 1000,
      producerIdExpirationMs: 1000,
      remoteLogStorageSystemEnable: true,
    };
    const configs = createTopicConfigs(config, new Map([['log.cleanup.policy', 'compact']]));
    const topic = { name: 't', topicId: 'id', configs: new Map([['remote.storage.enable', isRemote]]), partitions: [] };
    expect(configs.settingsOf(emptyState(), topic)).toMatchObject({ compacted, deleted: false });
  },
);
