import type { ClientConnection } from '@streambus/cli';
import { type Admin, type ClientPorts, type Cluster, type ConnectOptions, createCluster } from '@streambus/client';
import { ClusterLink, nodePorts, parseBrokers, readOptions } from '@streambus/client/tools';
import { type Clock, type Random, silentLogger } from '@streambus/runtime';
import { createMemoryNetwork } from '@streambus/runtime/testing';
import { developerPreset, makeBrokerConfig } from '@streambus/settings';
import type { BrokerLauncher } from '../base/context.ts';

/** A cluster that topics are copied from or to. */
export interface ClusterAccess extends AsyncDisposable {
  readonly cluster: Cluster;
  readonly admin: Admin;
  /** For requests that the admin API does not have. */
  readonly link: ClusterLink;
}

/** Both ends of a copy. */
export interface Clusters {
  readonly source: ClusterAccess;
  readonly target: ClusterAccess;
  readonly signal: AbortSignal;
  readonly clock: Clock;
}

const never = 2 ** 31 - 1;

/** Connects to the cluster that the command line names. */
export function openTarget(connection: ClientConnection): ClusterAccess {
  const options = connectOptions(connection);
  const tls = options.tls === true ? {} : options.tls || undefined;
  return open(connection.bootstrapBrokers, options, nodePorts(tls));
}

/** Serves a restored data directory to this process alone: the broker has no authentication, so it opens no socket. */
export async function openSaved(
  dataDir: string,
  nodeId: number,
  { clock, random, runBroker }: Pick<BrokerLauncher, 'runBroker'> & { readonly clock: Clock; readonly random: Random },
): Promise<ClusterAccess> {
  const network = createMemoryNetwork({ clock, transitBytes: 4 * 1024 * 1024 });
  const config = makeBrokerConfig(
    {
      dataDir,
      nodeId,
      kafkaListen: { host: '127.0.0.1', port: 0 },
      adminListen: undefined,
      autoCreateTopicsEnable: false,
      // The settings of its topics are reported as those of the saved cluster, so the preset must not change them.
      logSegmentBytes: makeBrokerConfig().logSegmentBytes,
      // The offsets of groups must not expire before they are copied.
      offsetsRetentionMinutes: never,
    },
    developerPreset,
  );
  const broker = await runBroker(config, { logger: silentLogger, clock, network, keepsAllRecords: true });
  const dial: ClientPorts['dial'] = (address, timeoutMs) => network.connect(address, { timeoutMs });
  const access = open(broker.bootstrap, {}, { clock, random, logger: silentLogger, dial });
  return {
    ...access,
    async [Symbol.asyncDispose]() {
      await access[Symbol.asyncDispose]();
      await broker.close();
    },
  };
}

function open(brokers: string | readonly string[], options: ConnectOptions, ports: ClientPorts): ClusterAccess {
  const cluster = createCluster(brokers, options, ports);
  const link = new ClusterLink(parseBrokers(brokers), readOptions(options), ports);
  return {
    cluster,
    admin: cluster.admin,
    link,
    async [Symbol.asyncDispose]() {
      link.close();
      await cluster.close();
    },
  };
}

function connectOptions({ clientId, security }: ClientConnection): ConnectOptions {
  const { tls, credentials, mechanism = 'SCRAM-SHA-256' } = security ?? {};
  const sasl =
    credentials === undefined
      ? undefined
      : 'token' in credentials
        ? { mechanism: 'OAUTHBEARER' as const, token: () => credentials.token }
        : { mechanism: mechanism as 'PLAIN', username: credentials.user, password: credentials.password };
  return { clientId, ...(tls && { tls: tls as NonNullable<ConnectOptions['tls']> }), ...(sasl && { sasl }) };
}
