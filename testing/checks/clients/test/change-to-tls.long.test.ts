import { writeFile } from 'node:fs/promises';
import { createCertificateAuthority } from '@streambus-testing/certificates';
import { type BrokerProcesses, makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { expect, it } from 'vitest';

const topic = 'orders';
const partitions = 6;
const recordsPerState = 50;

const ca = createCertificateAuthority({ name: 'Brokers' });

/** Writes a new certificate for a broker. */
async function writeCertificate(directory: string, id: number): Promise<void> {
  const { certificate, privateKey } = ca.issue({ names: [`node-${id}`] });
  await writeFile(`${directory}/broker-${id}.pem`, privateKey + certificate);
}

/** The samples of a metric in which every broker counts something for each of its peers. */
async function peerSamples(cluster: BrokerProcesses, name: string): Promise<readonly string[]> {
  const texts = await Promise.all(
    cluster.ids.map(async (id) => (await fetch(`${cluster.of(id).adminUrl}/metrics`)).text()),
  );
  return texts.flatMap((text) =>
    [...text.matchAll(new RegExp(`^${name}\\{.*\\} (\\d+)$`, 'gm'))].map(([, value = '']) => value),
  );
}

it('a running cluster changes to TLS between its brokers, one at a time, and gets new certificates, without an error at a client', async () => {
  await using directory = await makeTemporaryDirectory();
  await writeFile(`${directory.path}/authority.pem`, ca.certificate);
  const uses = new Map<number, string>();
  const logs = new Map<number, string>();
  await using cluster = await startBrokerProcesses({
    dataDir: directory.path,
    settings: [`ssl.truststore.location=${directory.path}/authority.pem`],
    ownSettings: (id) => [
      `peer.tls=${uses.get(id) ?? 'none'}`,
      `ssl.keystore.location=${directory.path}/broker-${id}.pem`,
    ],
    onStderr: (id, text) => logs.set(id, `${logs.get(id) ?? ''}${text}`),
  });
  for (const id of cluster.ids) await writeCertificate(directory.path, id);
  const kafka = new Kafka({ brokers: cluster.bootstrap.split(','), logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner, idempotent: true });
  const admin = kafka.admin();
  await Promise.all([producer.connect(), admin.connect()]);
  const configEntries = [{ name: 'min.insync.replicas', value: '2' }];
  await admin.createTopics({ topics: [{ topic, numPartitions: partitions, replicationFactor: 3, configEntries }] });
  let sent = 0;
  /** Produces while something happens. What `send` throws is what an application hears. */
  const produceDuring = async (change: Promise<unknown>): Promise<void> => {
    let isOver = false;
    const changed = change.finally(() => {
      isOver = true;
    });
    for (let count = 0; count < recordsPerState || !isOver; count++) {
      await producer.send({ topic, acks: -1, messages: [{ partition: sent % partitions, value: `${sent}` }] });
      sent++;
    }
    await changed;
  };
  const inSync = (): Promise<void> =>
    expect
      .poll(
        async () =>
          (await admin.fetchTopicMetadata({ topics: [topic] })).topics[0]?.partitions.map(({ isr }) => isr.length),
        {
          timeout: 120_000,
        },
      )
      .toEqual(Array.from({ length: partitions }, () => 3));
  await produceDuring(inSync());
  for (const use of ['preferred', 'required']) {
    for (const id of cluster.ids) {
      const restart = async (): Promise<void> => {
        expect(await cluster.of(id).stop()).toBe(0);
        uses.set(id, use);
        await cluster.start(id);
        await inSync();
      };
      await produceDuring(restart());
    }
    expect(await peerSamples(cluster, 'streambus_peer_encrypted')).toEqual(Array.from({ length: 6 }, () => '1'));
  }
  const disconnects = await peerSamples(cluster, 'streambus_peer_disconnects_total');
  const renewed = Promise.all(cluster.ids.map((id) => writeCertificate(directory.path, id)));
  await produceDuring(
    renewed.then(() =>
      expect
        .poll(() => cluster.ids.filter((id) => !logs.get(id)?.includes('new connections get the new certificate')), {
          timeout: 120_000,
        })
        .toEqual([]),
    ),
  );
  expect(await peerSamples(cluster, 'streambus_peer_disconnects_total')).toEqual(disconnects);
  await Promise.all([producer.disconnect(), admin.disconnect()]);
  /** kafkajs asks the leaders that its client knows, which may have changed since: each attempt takes a new client. */
  const countRecords = async (): Promise<number> => {
    const counting = kafka.admin();
    await counting.connect();
    try {
      const offsets = await counting.fetchTopicOffsets(topic);
      return offsets.reduce((sum, { high }) => sum + Number(high), 0);
    } finally {
      await counting.disconnect();
    }
  };
  await expect.poll(countRecords).toBe(sent);
  // A new connection shows that the certificates fit.
  expect(await cluster.of(1).stop()).toBe(0);
  await cluster.start(1);
}, 600_000);
