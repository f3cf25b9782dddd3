import { writeFile } from 'node:fs/promises';
import { connect } from 'node:tls';
import { createCertificateAuthority } from '@streambus-testing/certificates';
import { freePort, makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { expect, it } from 'vitest';

const topic = 'orders';
const recordsWhileRenewing = 200;

/** The serial number of the certificate that a new client gets. */
function serialAt(
  port: number,
  options: { readonly ca: string; readonly cert: string; readonly key: string },
): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connect({ host: '127.0.0.1', port, ...options }, () => {
      resolve(socket.getPeerCertificate().serialNumber);
      socket.destroy();
    });
    socket.once('error', reject);
  });
}

it('three brokers with TLS everywhere get new certificates under load, and no client loses its connection', async () => {
  await using directory = await makeTemporaryDirectory();
  const ca = createCertificateAuthority({ name: 'Cluster' });
  const trustFile = `${directory.path}/authority.pem`;
  await writeFile(trustFile, ca.certificate);
  const writeCertificate = async (id: number): Promise<void> => {
    const { certificate, privateKey } = ca.issue({ names: ['127.0.0.1', `node-${id}`] });
    await writeFile(`${directory.path}/broker-${id}.pem`, privateKey + certificate);
  };
  const ports = new Map<number, number>();
  for (const id of [1, 2, 3]) {
    ports.set(id, await freePort());
    await writeCertificate(id);
  }
  await using cluster = await startBrokerProcesses({
    dataDir: directory.path,
    settings: [
      ...['peer.tls=required', 'ssl.client.auth=required', 'super.users=User:CN=app'],
      `ssl.truststore.location=${trustFile}`,
    ],
    ownSettings: (id) => [
      `listeners=SSL://127.0.0.1:${ports.get(id)}`,
      `ssl.keystore.location=${directory.path}/broker-${id}.pem`,
    ],
  });
  const { certificate: cert, privateKey: key } = ca.issue({ names: ['app'], roles: ['client'] });
  const ssl = { ca: ca.certificate, cert, key };
  const brokers = [...ports.values()].map((port) => `127.0.0.1:${port}`);
  const kafka = new Kafka({ brokers, ssl, logLevel: logLevel.NOTHING });
  const [producer, admin] = [kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner }), kafka.admin()];
  await Promise.all([producer.connect(), admin.connect()]);
  await admin.createTopics({ topics: [{ topic, numPartitions: 3, replicationFactor: 3 }] });
  const serials = (): Promise<readonly string[]> => Promise.all([...ports.values()].map((port) => serialAt(port, ssl)));
  const before = await serials();
  const lost: number[] = [];
  const idle = [...ports.values()].map((port) =>
    connect({ host: '127.0.0.1', port, ...ssl }).once('close', () => lost.push(port)),
  );
  let isRenewed = false;
  const renewed = Promise.all(cluster.ids.map(writeCertificate))
    .then(() =>
      expect
        .poll(async () => (await serials()).filter((serial) => before.includes(serial)), { timeout: 120_000 })
        .toEqual([]),
    )
    .finally(() => {
      isRenewed = true;
    });
  for (let sent = 0; sent < recordsWhileRenewing || !isRenewed; sent++) {
    await producer.send({ topic, acks: -1, messages: [{ partition: sent % 3, value: `${sent}` }] });
  }
  await renewed;
  expect(lost).toEqual([]);
  for (const socket of idle) socket.destroy();
  await Promise.all([producer.disconnect(), admin.disconnect()]);
});
