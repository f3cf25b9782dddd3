import type { Broker, BrokerServices, MetricsSources } from 'streambus/internal';

/** Whole brokers, used by Kafka clients over the network. */
export interface BrokerSubject {
  readonly type: 'brokers';
  readonly broker: Broker;
  /** What its handlers work on; undefined until it can respond. */
  readonly services: BrokerServices | undefined;
  /** What a scrape would read; undefined until then too. */
  readonly sources: MetricsSources | undefined;
}
