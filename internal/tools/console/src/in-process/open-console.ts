import type { Compression } from '@streambus/kafka';
import {
  type Clock,
  type Disk,
  type Logger,
  type Random,
  readFileIfPresent,
  type SocketAddress,
} from '@streambus/runtime';
import {
  adminLoginOf,
  type BrokerConfig,
  clientListenersOf,
  hasAuthorizer,
  isWildcard,
  tlsOfListener,
} from '@streambus/settings';
import type { DescribeListeners } from '../api/cluster.ts';
import type { ConnectRegistry } from '../cluster/console-registry.ts';
import type { CheckConsoleLogin, ConsoleAccess, ConsoleIdentity } from '../http/access.ts';
import type { ConsoleApp } from '../http/environment.ts';
import type { LocalBroker } from '../overview/local-broker.ts';
import type { DecodeBatch } from '../records/decoded-record.ts';
import type { ClusterCalls } from './cluster-calls.ts';
import { readForwarded } from './forwarded.ts';

export interface OpenConsoleDependencies {
  readonly config: BrokerConfig;
  /** Whether requests come from the machine's supervisor, whose header is trusted. */
  readonly isSupervised: boolean;
  readonly calls: ClusterCalls;
  /** Undefined: the broker has no schema registry. */
  readonly connectRegistry: ConnectRegistry | undefined;
  readonly decodeBatch: DecodeBatch;
  readonly checkLogin: CheckConsoleLogin;
  readonly onRevoked: ConsoleAccess['onRevoked'];
  /** Returns the stored credentials of a user: another object when they have changed, undefined for an unknown user. */
  credentialsOf(user: string): object | undefined;
  /** Undefined while the broker starts. */
  identity(): ConsoleIdentity | undefined;
  /** Undefined while the broker starts. */
  localBroker(): LocalBroker | undefined;
  readonly stopping: AbortSignal;
  readonly clock: Clock;
  readonly random: Random;
  readonly compression?: Compression | undefined;
  readonly logger: Logger;
  /** The disk with the page's files. */
  readonly files: Disk;
  /** The directory of the built page, with a trailing slash. */
  readonly pageDirectory: string;
}

/** Loads the console on first use, so that an unused console costs nothing. */
export async function openConsole(dependencies: OpenConsoleDependencies): Promise<ConsoleApp> {
  // Import without the route descriptions, which are slow to load.
  const { createConsole } = await import('../console.ts');
  const { config, calls, checkLogin } = dependencies;
  const login = adminLoginOf(config);
  const forwarded = dependencies.isSupervised ? readForwarded : () => undefined;
  return createConsole({
    ...dependencies,
    connect: calls.connect,
    describeListeners: describeClientListeners(config, calls.advertised, forwarded),
    access: {
      checkLogin,
      versionOf: ({ name }) => dependencies.credentialsOf(name),
      onRevoked: dependencies.onRevoked,
      login: login === 'remote' || login === 'none' ? login : 'required',
      checksPermissions: hasAuthorizer(config),
      isSecure: config.adminTls,
      forwarded,
    },
    readPageFile: (name) => readFileIfPresent(dependencies.files, `${dependencies.pageDirectory}${name}`),
  });
}

/**
 * Describes the listeners of this broker to people who connect a client.
 *
 * @param first - the bound address of the first listener, whose port the system may have chosen
 */
function describeClientListeners(
  config: BrokerConfig,
  first: SocketAddress,
  forwarded: typeof readForwarded,
): DescribeListeners {
  return (requestHost, header) => {
    const shared = forwarded(header)?.listeners;
    return clientListenersOf(config).map((listener, index) => {
      const { name, protocol, listen, advertise } = listener;
      const { host, port } = shared?.[name] ?? (index === 0 ? first : (advertise ?? listen));
      return {
        name,
        protocol,
        port: port || listen.port,
        // Advertise the address that the client used.
        host: isWildcard(host) ? requestHost : host,
        mechanisms: protocol.startsWith('SASL_') ? [...config.saslEnabledMechanisms] : [],
        clientCertificate: tlsOfListener(config, listener)?.clientAuth ?? 'none',
      };
    });
  };
}
