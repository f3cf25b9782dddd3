import type { Quorum } from '@streambus/cluster';
import type { BrokerServices } from '@streambus/handlers';
import type { MetricsSources } from '@streambus/monitoring';
import type { Handler, KafkaServer } from '@streambus/server';
import type { ServiceDefinition, ServiceHost } from '@streambus/service';

/** Lets tests inspect a starting broker's components, to compare brokers or inject faults. Must not throw. */
export interface BrokerObserver {
  /** Extra services that run alongside the broker's own. */
  readonly services?: readonly ServiceDefinition[];
  /** Whether the test has cut this broker off from its clients. */
  readonly isSilenced?: () => boolean;
  /** The metadata can be read; the other parts are not created yet. */
  onQuorum?(quorum: Quorum): void;
  /** Called when the broker can handle requests. */
  onServices?(services: BrokerServices, sources: MetricsSources): void;
  /** Called when the services have started. */
  onHost?(host: Pick<ServiceHost, 'catchUp'>): void;
  /** Returns the handlers that serve clients instead of the broker's own. */
  replaceHandlers?(handlers: readonly Handler[], server: KafkaServer): readonly Handler[];
}
