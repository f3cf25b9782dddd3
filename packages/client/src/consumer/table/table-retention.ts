import { apis } from '@streambus/kafka';
import { fallbackTo } from '@streambus/runtime';
import { configTypes } from '../../admin/operations/configs.ts';
import type { ClusterLink } from '../../cluster/cluster-link.ts';

/** What the settings of a topic mean for its tables. */
export interface TableRetention {
  /** Whether retention deletes the latest values of keys, without compaction. `compact,delete` asks for expiry. */
  readonly losesKeys: boolean;
  /** How long compaction keeps a tombstone. */
  readonly tombstoneMs: number;
}

/** For a topic whose settings are unknown. A day is the default of `delete.retention.ms`. */
export const assumedRetention: TableRetention = { losesKeys: false, tombstoneMs: 86_400_000 };

/** Makes one attempt, and never rejects: a table does not need the DescribeConfigs permission. */
export async function readRetention(link: ClusterLink, topic: string): Promise<TableRetention> {
  const configurationKeys = ['cleanup.policy', 'retention.ms', 'retention.bytes', 'delete.retention.ms'];
  const resources = [{ resourceType: configTypes.topic, resourceName: topic, configurationKeys }];
  const response = await link.callAnyBroker(apis.describeConfigs, { resources }).catch(fallbackTo(undefined));
  const [policy, ms, bytes, tombstoneMs] = configurationKeys.map(
    (key) => response?.results[0]?.configs.find(({ name }) => name === key)?.value ?? undefined,
  );
  return {
    losesKeys: policy?.trim() === 'delete' && (Number(ms) >= 0 || Number(bytes) >= 0),
    tombstoneMs: Number(tombstoneMs ?? assumedRetention.tombstoneMs),
  };
}
