import { apis, errorCodes } from '@streambus/kafka';
import { configTypes } from '../../admin/operations/configs.ts';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import { protocolError } from '../../support/errors/protocol-error.ts';

/** What the settings of a topic mean for its tables. */
export interface TableRetention {
  /** Whether retention deletes the latest values of keys, without compaction. `compact,delete` asks for expiry. */
  readonly losesKeys: boolean;
  /** How long compaction keeps a tombstone. */
  readonly tombstoneMs: number;
}

/** For a topic whose settings are unknown. A day is the default of `delete.retention.ms`. */
export const assumedRetention: TableRetention = { losesKeys: false, tombstoneMs: 86_400_000 };

/** Makes one attempt. @throws ClientError, also without the DescribeConfigs permission */
export async function readRetention(link: ClusterLink, topic: string): Promise<TableRetention> {
  const configurationKeys = ['cleanup.policy', 'retention.ms', 'retention.bytes', 'delete.retention.ms'];
  const resources = [{ resourceType: configTypes.topic, resourceName: topic, configurationKeys }];
  const [result] = (await link.callAnyBroker(apis.describeConfigs, { resources })).results;
  if (result?.errorCode !== errorCodes.NONE) {
    const what = `cannot check that the topic ${topic} of a table is compacted`;
    const code = result?.errorCode ?? errorCodes.UNKNOWN_SERVER_ERROR;
    const remedy = 'grant the DescribeConfigs permission on the topic, or pass allowUncompacted: true';
    throw protocolError(what, code, code === errorCodes.TOPIC_AUTHORIZATION_FAILED ? remedy : result?.errorMessage);
  }
  const [policy, ms, bytes, tombstoneMs] = configurationKeys.map(
    (key) => result.configs.find(({ name }) => name === key)?.value ?? undefined,
  );
  return {
    losesKeys: policy?.trim() === 'delete' && (Number(ms) >= 0 || Number(bytes) >= 0),
    tombstoneMs: Number(tombstoneMs ?? assumedRetention.tombstoneMs),
  };
}
