import type { CliContext } from '@streambus/cli';
import { type BrokerConfig, type RunBrokerOptions, type RunningBroker, supervisedVariable } from '@streambus/settings';

/** The ways to start a broker, which the composition root provides. */
export interface BrokerLauncher {
  /** The script of the `streambus` command, for brokers in child processes. */
  readonly script: string;
  /** The directory with the shipped systemd unit and the files for Prometheus. */
  readonly deployDirectory: string;
  /** Starts a broker in this process; resolves when a client can produce. */
  runBroker(config: BrokerConfig, options: RunBrokerOptions): Promise<RunningBroker>;
}

/** The context of a command that starts brokers. */
export interface LocalContext extends CliContext, BrokerLauncher {}

/** Whether this is one of the processes of `processes=N`. */
export function isSupervised({ environment }: CliContext): boolean {
  return environment[supervisedVariable] === 'true';
}
