import { nodeClock } from '@streambus/runtime/node';
import { adminEvents } from './admin/admin-events.ts';
import type { Admin, AdminConfig } from './admin/admin-types.ts';
import { createAdmin } from './admin/create-admin.ts';
import { copyConsumerConfig, copyKafkaConfig, copyProducerConfig } from './arguments/copy-options.ts';
import { withDefaults } from './arguments/with-defaults.ts';
import type { RequestEvents } from './connection/observe-requests.ts';
import { retriesOf } from './connection/retry-times.ts';
import { Session } from './connection/session.ts';
import { createConsumer } from './consumer/create-consumer.ts';
import { RunningMembers } from './consumer/running-members.ts';
import { Emitter } from './events/emitter.ts';
import { consumerEvents, producerEvents } from './events/event-names.ts';
import { createLogger } from './logging/create-logger.ts';
import { createProducer } from './producer/create-producer.ts';
import type { KafkaConfig, RetryOptions } from './types/connection.ts';
import type { Consumer, ConsumerConfig } from './types/consumer.ts';
import type { Logger } from './types/logger.ts';
import type { Producer, ProducerConfig } from './types/producer.ts';

/** The state of a `Kafka` instance. Private fields would make the class type incompatible with that of kafkajs. */
interface KafkaState {
  readonly config: KafkaConfig;
  readonly logger: Logger;
  readonly members: RunningMembers;
}

const states = new WeakMap<Kafka, KafkaState>();

/** The entry point: creates producers, consumers and admins for one cluster. */
export class Kafka {
  constructor(config: KafkaConfig) {
    const logger = createLogger(nodeClock, config.logLevel, config.logCreator);
    states.set(this, { config: copyKafkaConfig(config), logger, members: new RunningMembers() });
  }

  producer(config: ProducerConfig = {}): Producer {
    const { members, ...common } = openSession(this, 'Producer', producerEvents, config.retry);
    return createProducer({ ...common, members, config: copyProducerConfig(config) });
  }

  consumer(config: ConsumerConfig): Consumer {
    const { retry, ...common } = openSession(this, 'Consumer', consumerEvents, config?.retry);
    // As in kafkajs, handlers inherit the client's `retries` only if the consumer has its own `retry` option.
    const handlerRetry = config?.retry ? (retry ?? {}) : { ...retry, retries: retriesOf() };
    return createConsumer({ ...common, config: copyConsumerConfig(config), retry: handlerRetry });
  }

  admin(config: AdminConfig = {}): Admin {
    return createAdmin(openSession(this, 'Admin', adminEvents, config.retry));
  }

  logger(): Logger {
    return stateOf(this).logger;
  }
}

function stateOf(kafka: Kafka): KafkaState {
  return states.get(kafka) as KafkaState;
}

function openSession(
  kafka: Kafka,
  part: string,
  events: RequestEvents & Readonly<Record<string, string>>,
  ownRetry: RetryOptions | undefined,
) {
  const { config, logger: root, members } = stateOf(kafka);
  const logger = root.namespace(part);
  const emitter = new Emitter(nodeClock, logger, events);
  const retry = config.retry || ownRetry ? withDefaults(config.retry ?? {}, ownRetry) : undefined;
  const session = new Session({ config, retry, logger, emitter, events });
  return { session, emitter, logger, members, retry };
}
