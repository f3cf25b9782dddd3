import type { BrokerConfig } from '../registry/broker-config.ts';
import { clientListenersOf } from './listeners.ts';
import { tlsOfListener } from './tls.ts';

/**
 * Which requests to the admin listener need authentication. An anonymous user gets no more access in the console than
 * as a Kafka client.
 */
export function adminLoginOf(config: BrokerConfig): BrokerConfig['adminLogin'] {
  if (config.adminTls) return 'all';
  return config.adminLogin === 'remote' && !hasOpenListener(config) ? 'console' : config.adminLogin;
}

/** Whether Kafka clients can connect without SASL or a client certificate, at least from this machine. */
export function hasOpenListener(config: BrokerConfig): boolean {
  return clientListenersOf(config).some(
    (listener) => !listener.protocol.startsWith('SASL_') && tlsOfListener(config, listener)?.clientAuth !== 'required',
  );
}
