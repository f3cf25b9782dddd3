import { upgradeNotice } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import type { Admin, AdminConfig } from './admin/admin-types.ts';
import { createAdmin } from './admin/create-admin.ts';
import { checkString, invalid } from './arguments/check.ts';
import { copyConsumerConfig, copyKafkaConfig, copyProducerConfig, copyRunConfig } from './arguments/copy-options.ts';
import { withDefaults } from './arguments/with-defaults.ts';
import type { RequestEvents } from './connection/observe-requests.ts';
import { retriesOf } from './connection/retry-times.ts';
import { type InjectedPorts, Session } from './connection/session.ts';
import { checkOffset, checkPlace } from './consumer/check-arguments.ts';
import { type ConsumerDependencies, ConsumerLifecycle } from './consumer/consumer-lifecycle.ts';
import { consumerSettings } from './consumer/consumer-settings.ts';
import { emitFetchEvent } from './consumer/fetch-events.ts';
import { RunningMembers } from './consumer/running-members.ts';
import { Emitter } from './events/emitter.ts';
import { createLogger } from './logging/create-logger.ts';
import { createProducer } from './producer/create-producer.ts';
import type { KafkaConfig, RetryOptions } from './types/connection.ts';
import type { Consumer, ConsumerConfig } from './types/consumer.ts';
import { adminEvents, consumerEvents, producerEvents } from './types/event-names.ts';
import type { Logger } from './types/logger.ts';
import type { Producer, ProducerConfig } from './types/producer.ts';

/** The state of a `Kafka` instance. Private fields would make the class type incompatible with that of kafkajs. */
interface KafkaState {
  readonly config: KafkaConfig;
  readonly logger: Logger;
  readonly members: RunningMembers;
  readonly ports?: InjectedPorts;
}

const states = new WeakMap<Kafka, KafkaState>();

/** The entry point: creates producers, consumers and admins for one cluster. */
export class Kafka {
  constructor(config: KafkaConfig) {
    const logger = createLogger(nodeClock, config.logLevel, config.logCreator);
    states.set(this, { config: copyKafkaConfig(config), logger, members: new RunningMembers() });
  }

  producer(config: ProducerConfig = {}): Producer {
    const { members, ...common } = openSession(this, 'Producer', producerEvents, config);
    return createProducer({ ...common, members, config: copyProducerConfig(config) });
  }

  consumer(config: ConsumerConfig): Consumer {
    const { retry, ...common } = openSession(this, 'Consumer', consumerEvents, config);
    // As in kafkajs, handlers inherit the client's `retries` only if the consumer has its own `retry` option.
    const handlerRetry = config?.retry ? (retry ?? {}) : { ...retry, retries: retriesOf() };
    return createConsumer({ ...common, config: copyConsumerConfig(config), retry: handlerRetry });
  }

  admin(config: AdminConfig = {}): Admin {
    return createAdmin(openSession(this, 'Admin', adminEvents, config));
  }

  logger(): Logger {
    return stateOf(this).logger;
  }
}

/** For simulations: a `Kafka` with their clock, random numbers and network. The package does not export it. */
export function createKafka(config: KafkaConfig, ports: InjectedPorts): Kafka {
  const kafka = new Kafka(config);
  states.set(kafka, { ...stateOf(kafka), ports });
  return kafka;
}

function stateOf(kafka: Kafka): KafkaState {
  return states.get(kafka) as KafkaState;
}

function openSession(
  kafka: Kafka,
  part: string,
  events: RequestEvents & Readonly<Record<string, string>>,
  own: { readonly retry?: RetryOptions; readonly metadataMaxAge?: number } | undefined,
) {
  const { retry: ownRetry, metadataMaxAge } = own ?? {};
  const { config, logger: root, members, ports } = stateOf(kafka);
  const logger = root.namespace(part);
  const emitter = new Emitter(ports?.clock ?? nodeClock, logger, events);
  const retry = config.retry || ownRetry ? withDefaults(config.retry ?? {}, ownRetry) : undefined;
  const session = new Session({ config, retry, metadataMaxAge, logger, emitter, events, ports });
  return { session, emitter, logger, members, retry };
}

function createConsumer(dependencies: ConsumerDependencies): Consumer {
  const { session, emitter, logger, config } = dependencies;
  const { groupId, heartbeatInterval, sessionTimeout, minBytes, maxWaitTimeInMs } = consumerSettings(config);
  checkString(groupId, 'groupId');
  if (heartbeatInterval >= sessionTimeout)
    throw invalid('heartbeatInterval', heartbeatInterval, `less than sessionTimeout (${sessionTimeout})`);
  if (minBytes > 1 && config.maxWaitTimeInMs === undefined)
    upgradeNotice(
      `minBytes holds the messages of the group ${groupId} back for up to ${maxWaitTimeInMs} ms; set minBytes to 1 to receive them at once, or maxWaitTimeInMs to choose that delay`,
      'SB_KAFKAJS_MIN_BYTES',
    );
  session.onRequest = (apiName, id, duration) => {
    if (apiName === 'Fetch') emitFetchEvent(emitter, id ?? -1, duration);
  };
  const lifecycle = new ConsumerLifecycle(dependencies);
  return {
    connect: () => lifecycle.connect(),
    disconnect: () => lifecycle.disconnect(),
    subscribe: (subscription) => lifecycle.subscribe(subscription),
    stop: () => lifecycle.stop(),
    run: async (run = {}) => lifecycle.run(copyRunConfig(run)),
    commitOffsets: (offsets = []) => lifecycle.commitOffsets(offsets),
    seek: (place) => {
      checkPlace(place);
      checkOffset(place.offset, true);
      lifecycle.seek(place);
    },
    describeGroup: () => lifecycle.describeGroup(),
    pause: (selections = []) => lifecycle.changePauses(selections, 'pause'),
    paused: () => lifecycle.paused(),
    resume: (selections = []) => lifecycle.changePauses(selections, 'resume'),
    on: (name: string, listener: (event: never) => void) => emitter.on(name, listener as () => void),
    events: consumerEvents,
    logger: () => logger,
  };
}
