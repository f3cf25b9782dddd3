import { Kafka, type KafkaConfig, logLevel } from 'kafkajs';

/** A client as an application configures it. The broker is local, so the retry backoff is short. */
export function createKafka(bootstrap: string, config: Partial<KafkaConfig> = {}): Kafka {
  const retry = { initialRetryTime: 50, ...config.retry };
  return new Kafka({ clientId: 'shop', brokers: bootstrap.split(','), logLevel: logLevel.NOTHING, ...config, retry });
}

/** Resolves when a condition is met. */
export async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  // biome-ignore lint/style/noRestrictedGlobals: an application has no Clock port.
  while (!(await condition())) await new Promise((resolve) => setTimeout(resolve, 20));
}
