import { setTimeout as sleep } from 'node:timers/promises';
import { freePort, makeTemporaryDirectory, startLineProcess } from '@streambus-testing/harness';
import { connectEtcd, type EtcdClient } from './etcd-client.ts';

export interface EtcdCluster extends AsyncDisposable {
  /** The members' addresses for clients, as `host:port`. */
  readonly endpoints: readonly string[];
  findLeader(): Promise<EtcdClient>;
}

/** Three members with etcd's defaults, which sync every write. */
export async function startEtcdCluster(): Promise<EtcdCluster> {
  await using stack = new AsyncDisposableStack();
  const directory = stack.use(await makeTemporaryDirectory());
  const members = [];
  for (const name of ['a', 'b', 'c']) members.push({ name, clientPort: await freePort(), peerPort: await freePort() });
  const url = (port: number): string => `http://127.0.0.1:${port}`;
  const clients: EtcdClient[] = [];
  for (const { name, clientPort, peerPort } of members) {
    const settings = {
      name,
      'data-dir': `${directory.path}/${name}`,
      'listen-client-urls': url(clientPort),
      'advertise-client-urls': url(clientPort),
      'listen-peer-urls': url(peerPort),
      'initial-advertise-peer-urls': url(peerPort),
      'initial-cluster': members.map((member) => `${member.name}=${url(member.peerPort)}`).join(),
      logger: 'zap',
      'log-level': 'error',
    };
    const flags = Object.entries(settings).map(([key, value]) => `--${key}=${value}`);
    stack.use(startLineProcess('etcd', flags));
    clients.push(stack.adopt(connectEtcd(clientPort), (client) => client.close()));
  }
  const started = stack.move();
  return {
    endpoints: members.map(({ clientPort }) => `127.0.0.1:${clientPort}`),
    findLeader: () => findLeader(clients),
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}

async function findLeader(clients: readonly EtcdClient[]): Promise<EtcdClient> {
  for (const untilMs = performance.now() + 30_000; performance.now() < untilMs; await sleep(50)) {
    for (const client of clients) {
      const status = await client.status().catch(() => undefined);
      if (status !== undefined && status.memberId === status.leaderId) return client;
    }
  }
  throw new Error('etcd has had no leader for 30 s');
}
