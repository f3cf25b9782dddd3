import type { apis, RequestInputOf, ResponseOf } from '@streambus/kafka';

/**
 * DescribeConfigs returns the misspelled settings of a broker under this name, as JSON, and only if it is requested.
 * Earlier versions and Apache Kafka omit an unknown name, whereas they close the connection for an unknown API.
 */
export const nearMissesKey = 'streambus.misspelled.settings';

/** A key in a broker's properties file that is not a setting, but nearly one. */
export interface BrokerNearMiss {
  readonly broker: number;
  readonly name: string;
  readonly likelyKey: string;
  /** The `key=value` that the broker uses so that it loses no data; null if it ignores the line. */
  readonly safeguard: string | null;
}

type DescribeConfigs = typeof apis.describeConfigs;

const brokerResource = 4;

/** @param describe - sends the request to a broker; undefined if that fails */
export async function collectNearMisses(
  brokers: readonly number[],
  describe: (
    broker: number,
    request: RequestInputOf<DescribeConfigs>,
  ) => Promise<ResponseOf<DescribeConfigs> | undefined>,
): Promise<readonly BrokerNearMiss[]> {
  const read = async (broker: number): Promise<readonly BrokerNearMiss[]> => {
    const resource = { resourceType: brokerResource, resourceName: String(broker), configurationKeys: [nearMissesKey] };
    const response = await describe(broker, { resources: [resource] });
    const value = response?.results[0]?.configs.find(({ name }) => name === nearMissesKey)?.value;
    const found: readonly Omit<BrokerNearMiss, 'broker'>[] = JSON.parse(value ?? '[]');
    return found.map((nearMiss) => ({ broker, ...nearMiss }));
  };
  return (await Promise.all(brokers.map(read))).flat();
}

export function describeNearMiss({ broker, name, likelyKey, safeguard }: BrokerNearMiss): string {
  const effect = safeguard === null ? 'ignores it' : `uses "${safeguard}" so that no data is lost`;
  return `the file of broker ${broker} has ${name}, probably for ${likelyKey}; the broker ${effect}`;
}
