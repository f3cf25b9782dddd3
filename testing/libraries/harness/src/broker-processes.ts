import { freePort } from '@streambus/runtime/node';
import { ProcessCluster, startTcpProxy } from '@streambus-testing/processes';
import { type BrokerProcess, startBrokerProcess } from './broker-process.ts';

/** How several brokers are started as one cluster. */
export interface BrokerProcessesOptions {
  /** Each has a directory of its own in it; they stay when the processes end. */
  readonly dataDir: string;
  /** Default 3. */
  readonly count?: number;
  /** The lowest node id. Default 1. */
  readonly firstId?: number;
  /** Delay between brokers, in each direction. Default: none. */
  readonly linkDelayMs?: number;
  /** `key=value` for each of them, as `--set` takes them. */
  readonly settings?: readonly string[];
  /** The same, for the broker of this id, which clients reach at this port. */
  readonly ownSettings?: (id: number, port: number) => readonly string[];
  /** Whether a broker keeps the port of its admin listener when it starts again. Default false. */
  readonly keepsAdminPorts?: boolean;
  /** As {@link BrokerProcessOptions.readyTimeoutMs}, of each. */
  readonly readyTimeoutMs?: number;
  /** Options of Node itself, for the broker of this id. */
  readonly nodeOptions?: (id: number) => readonly string[];
  /** As {@link BrokerProcessOptions.binary}, of each; a function is called at each start of a broker. */
  readonly binary?: string | ((id: number) => string | undefined);
  /** As {@link BrokerProcessOptions.environment}, of each. */
  readonly environment?: Readonly<Record<string, string>>;
  /** Hears everything that the broker of this id writes to stderr. */
  readonly onStderr?: (id: number, text: string) => void;
}

/** Broker processes that are one cluster. */
export interface BrokerProcesses extends AsyncDisposable {
  readonly ids: readonly number[];
  /** host:port of all, with commas between. */
  readonly bootstrap: string;
  /** host:port at which the others reach a broker. */
  peerAddress(id: number): string;
  /** The process of a broker, or the last that it had. */
  of(id: number): BrokerProcess;
  /** Starts a broker again on its data and its ports; resolves when clients can produce. */
  start(id: number): Promise<void>;
}

/** Settings with which every fetch reads files, and partitions have many segments. */
export const fileHeavySettings: readonly string[] = ['tail.cache.bytes=0', 'log.segment.bytes=16384'];

/** Starts the brokers of a cluster; resolves when clients can produce to each of them. */
export async function startBrokerProcesses(options: BrokerProcessesOptions): Promise<BrokerProcesses> {
  const { dataDir, count = 3, settings = [], ownSettings = () => [], nodeOptions = () => [] } = options;
  const common = {
    ...(options.readyTimeoutMs !== undefined && { readyTimeoutMs: options.readyTimeoutMs }),
    ...(options.environment !== undefined && { environment: options.environment }),
  };
  const { firstId = 1, linkDelayMs = 0 } = options;
  const ids = Array.from({ length: count }, (_, index) => firstId + index);
  await using stack = new AsyncDisposableStack();
  // Free ports instead of the cluster's addresses: only Linux has more than one loopback address.
  const ports = new Map<number, { readonly kafka: number; readonly peer: number }>();
  const linkSettings = new Map<number, readonly string[]>();
  for (const id of ids) {
    const [kafka, listen] = [await freePort(), await freePort()];
    const peer = linkDelayMs > 0 ? stack.use(await startTcpProxy(listen, { delayMs: linkDelayMs })).port : listen;
    if (peer !== listen) linkSettings.set(id, [`peer.listen=127.0.0.1:${listen}`, `peer.advertise=127.0.0.1:${peer}`]);
    ports.set(id, { kafka, peer });
  }
  const peers = Array.from(ports, ([id, { peer }]) => `${id}@127.0.0.1:${peer}`).join(',');
  const brokers = stack.use(new ProcessCluster<BrokerProcess>());
  const start = async (id: number): Promise<void> => {
    const binary = typeof options.binary === 'function' ? options.binary(id) : options.binary;
    const kafkaPort = ports.get(id)?.kafka ?? 0;
    const earlier = options.keepsAdminPorts === true && brokers.has(id) ? brokers.node(id) : undefined;
    const broker = await startBrokerProcess({
      adminPort: earlier === undefined ? 0 : Number(new URL(earlier.adminUrl).port),
      dataDir: `${dataDir}/broker-${id}`,
      kafkaPort,
      settings: [
        `node.id=${id}`,
        `peers=${peers}`,
        ...(linkSettings.get(id) ?? []),
        ...settings,
        ...ownSettings(id, kafkaPort),
      ],
      nodeOptions: nodeOptions(id),
      onStderr: (text) => options.onStderr?.(id, text),
      ...common,
      ...(binary !== undefined && { binary }),
    });
    brokers.add(id, broker);
  };
  await Promise.all(ids.map(start));
  const resources = stack.move();
  return {
    ids,
    bootstrap: Array.from(ports.values(), ({ kafka }) => `127.0.0.1:${kafka}`).join(','),
    peerAddress: (id) => `127.0.0.1:${ports.get(id)?.peer}`,
    of: (id) => brokers.node(id),
    start,
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}
