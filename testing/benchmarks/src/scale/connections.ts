import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { printTable } from '../table.ts';
import { createTopics, writeFirstRecord } from './many-topics.ts';
import { type IdleFigures, measureIdle, whenIdle } from './process-figures.ts';

/** Costs of connections that are open and silent. */
interface ConnectionsFigures {
  /** Until the last connection has its response. */
  readonly connectedMs: number;
  readonly before: IdleFigures;
  readonly idle: IdleFigures;
  /** Until a new client has an acknowledgement. */
  readonly firstRecordMs: number;
  /** The same for a client that comes while all others leave. */
  readonly firstRecordWhileClosingMs: number;
}

const settleWithinMs = 30_000;

/** Measures brokers by the number of idle connections, which they share evenly. A process may have only so many files. */
export async function printConnections(sizes: readonly number[], brokers: number): Promise<void> {
  const rows: number[][] = [];
  for (const connections of sizes) {
    const { before, idle, ...figures } = await measureConnections(connections, brokers);
    rows.push([
      ...[
        connections,
        figures.connectedMs,
        ((idle.residentBytes - before.residentBytes) * brokers) / 1024 / connections,
      ],
      ...[idle.processorShare * 100, idle.fileDescriptors, figures.firstRecordMs, figures.firstRecordWhileClosingMs],
    ]);
  }
  const headings = ['connections', 'connected ms', 'KiB RSS each', 'idle CPU %', 'files', 'record ms'];
  printTable(
    `Idle connections to ${brokers === 1 ? 'one broker' : `${brokers} brokers`}`,
    [...headings, 'record ms while they close'],
    rows,
  );
}

/** Opens connections, each with the first two requests of a client. */
async function measureConnections(connections: number, brokers: number): Promise<ConnectionsFigures> {
  await using directory = await makeTemporaryDirectory();
  const share = Math.ceil(connections / brokers);
  const limit = share + 100;
  const settings = [`max.connections=${limit}`, `max.connections.per.ip=${limit}`];
  await using cluster = await startBrokerProcesses({ dataDir: directory.path, count: brokers, settings });
  const { port } = cluster.of(1);
  const [topic = ''] = await createTopics(port, 1, 1);
  const timeFirstRecord = async (): Promise<number> => {
    const startedMs = performance.now();
    await writeFirstRecord([port], topic);
    return performance.now() - startedMs;
  };
  await timeFirstRecord();
  const before = await measureIdle(cluster);
  const startedMs = performance.now();
  const clients = cluster.ids.map((id) => startClients(cluster.of(id).port, topic, share));
  const disconnect = (): void => {
    for (const each of clients) each.kill();
  };
  try {
    await Promise.all(clients.map(whenConnected));
    const connectedMs = performance.now() - startedMs;
    await whenIdle(cluster, settleWithinMs);
    const idle = await measureIdle(cluster);
    const firstRecordMs = await timeFirstRecord();
    disconnect();
    const firstRecordWhileClosingMs = await timeFirstRecord();
    return { connectedMs, before, idle, firstRecordMs, firstRecordWhileClosingMs };
  } finally {
    disconnect();
  }
}

function startClients(port: number, topic: string, count: number): ChildProcess {
  return fork(fileURLToPath(new URL('idle-clients.ts', import.meta.url)), [`${port}`, topic, `${count}`]);
}

function whenConnected(clients: ChildProcess): Promise<unknown> {
  return new Promise((resolve, reject) => {
    clients.once('message', resolve).once('exit', () => reject(new Error('the clients could not connect')));
  });
}
