import type { Logger } from '@streambus/runtime';
import type { BrokerConfig } from '@streambus/settings';

/** Options of `startBroker`, with defaults for tests. */
export interface StartBrokerOptions {
  /** Port for Kafka clients, on 127.0.0.1. Default 0: any free port. */
  readonly port?: number;
  /** Port for health checks and metrics, on 127.0.0.1; 0 is any free port. Default: none. */
  readonly adminPort?: number;
  /**
   * Records are stored in `memory`, in a `temp` directory that is removed when the broker is closed, or in a directory
   * that persists. Default `memory`.
   */
  readonly storage?: 'memory' | 'temp' | { readonly dir: string };
  /**
   * Any other setting, by its property: `{ numPartitions: 6 }`. Defaults are those of `streambus dev`: topics are created on
   * first use, groups do not wait for more members.
   */
  readonly config?: Partial<BrokerConfig>;
  /** Receives the broker's log lines, such as a pino logger. Default: they are dropped. */
  readonly logger?: Logger;
}
