import { once } from 'node:events';
import { readdir, readFile } from 'node:fs/promises';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { hasProgram, makeTemporaryDirectory } from '@streambus-testing/harness';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { documentsOf, LocalContainers } from '../src/index.ts';
import { commandWith, earlierManifest, render, valuesWith } from '../src/kubernetes/chart.ts';
import { type ClusterOptions, LocalKubernetes, type Pod } from '../src/kubernetes/local-kubernetes.ts';
import { oneOf, type Strings } from '../src/kubernetes/objects.ts';
import { canRunPods } from '../src/kubernetes/pod-network.ts';

const manifest = documentsOf('deploy/kubernetes/streambus.yaml');
const adminPod = oneOf(documentsOf('deploy/kubernetes/admin.yaml'), 'Pod');
const eventually = <T>(attempt: () => Promise<T>) => vi.waitFor(attempt, { timeout: 90_000, interval: 2000 });
const linesOf = (text: string) => text.trim().split('\n');
const createOrders = `streambus topics create orders --partitions 3
  streambus acls add CN=billing --allow read,write --topic orders`;

/** For the tests that replace many pods, and are not about DNS. */
const shortCaches = { dnsCacheMs: 2000, variables: [{ name: 'STREAMBUS_LEADER_REBALANCE_DELAY_SECONDS', value: '3' }] };

async function setUp(options: Partial<ClusterOptions> = {}) {
  const stack = new AsyncDisposableStack();
  onTestFinished(() => stack.disposeAsync());
  const { path } = stack.use(await makeTemporaryDirectory());
  const cluster = stack.use(new LocalKubernetes(path, { family: 4, ...shortCaches, ...options }));
  const laptop = await LocalContainers.create(path, []);
  const sent: string[] = [];

  /** Runs a `streambus certs` command in a directory. @returns a function that reads the files of a broker or client */
  async function issue(line: string, directory = '.') {
    const command = ['sh', '-c', `mkdir -p ${directory} && cd ${directory} && ${line}`];
    const { code, output } = await laptop.start({ host: 'laptop', command, mounts: {} }).ended;
    expect(code, output).toBe(0);
    return async (owner: string): Promise<Strings> => {
      const from = join(path, directory, 'streambus-certs', owner);
      const files = (await readdir(from)).map(async (name) => [name, await readFile(join(from, name), 'utf8')]);
      return Object.fromEntries(await Promise.all(files));
    };
  }

  /** Runs a `streambus certs` command, and updates the secrets. */
  async function certify(line: string): Promise<void> {
    const filesOf = await issue(line);
    const secrets = { 'streambus-tls': 'broker-0', 'streambus-admin': 'admin', 'billing-tls': 'billing' };
    for (const [name, owner] of Object.entries(secrets)) cluster.setSecret(name, await filesOf(owner));
    for (const pod of cluster.pods.values()) await pod.syncVolumes();
  }

  /** The pod of admin.yaml, or with another secret that of an application. */
  async function client(namespace: string, bootstrap?: string, secretName = 'billing-tls'): Promise<Pod> {
    const volumes = [{ name: 'tls', secret: { secretName } }, { name: 'tmp' }];
    const pod = await cluster.createPod(
      `${namespace}-${secretName}`,
      { spec: { ...adminPod.spec, volumes } },
      namespace,
    );
    pod.start();
    await eventually(() => pod.exec('test -s /tmp/client.properties'));
    if (bootstrap !== undefined) await pod.exec(`sed -i '/^bootstrap/s/=.*/=${bootstrap}/' /tmp/client.properties`);
    return pod;
  }

  /** Writes records with enough keys for all partitions. */
  async function produce(pod: Pod): Promise<void> {
    const values = Array.from({ length: 30 }, (_, key) => `keyed-${sent.length + key}`);
    const lines = values.map((value, key) => `${key}:${value}`).join('\n');
    await pod.exec(`echo '${lines}' | streambus produce orders --key-separator :`);
    sent.push(...values);
  }

  async function expectAllRecords(pod: Pod, options = ''): Promise<void> {
    const output = await pod.exec(
      `streambus consume orders --from-beginning --exit-on-end ${options} > /tmp/read 2> /tmp/log || cat /tmp/log; cat /tmp/read`,
    );
    expect(linesOf(output).toSorted()).toEqual(sent.toSorted());
  }

  /** Replaces the pods under one running producer. New producers succeed while each is down. @returns the old pods' logs */
  async function roll(pod: Pod): Promise<readonly string[]> {
    await pod.exec('touch /tmp/running');
    const source = `while [ -e /tmp/running ]; do i=$((i + 1)); echo stream-${sent.length}-$i; sleep 0.3; done`;
    const producer = pod.start(['bash', '-c', `exec streambus produce orders < <(${source} | tee /tmp/sent)`]);
    await eventually(() => pod.exec('test -s /tmp/sent'));
    const logs: string[] = [];
    for (const id of [2, 1, 0]) {
      logs.push(await cluster.stop(id));
      await produce(pod);
      await cluster.reconcile();
    }
    await pod.exec('rm /tmp/running');
    const { code, output } = await producer.ended;
    expect(code, output).toBe(0);
    sent.push(...linesOf(await pod.exec('cat /tmp/sent')));
    return logs;
  }

  /** Installs the chart with the guide's certificates, and writes records from another namespace. */
  async function install(values: object) {
    await certify(commandWith('certs create').replace('streambus-broker', '$&,*.kafka.example'));
    const objects = await render(values);
    // Helm creates this only with an API server.
    const identity = { kind: 'ConfigMap', metadata: { name: 'streambus-identity' }, data: { clusterId: 'own-id' } };
    await cluster.apply([...objects, identity]);
    await cluster.reconcile();
    const admin = await cluster.createPod('admin', oneOf(objects, 'Deployment').spec.template);
    await eventually(() => admin.exec('getent hosts streambus'));
    await admin.exec(createOrders);
    expect(await admin.exec('streambus cluster status --json')).toContain('"own-id"');
    const shop = await client('shop', 'streambus.brokers.svc:9092');
    await produce(shop);
    return {
      admin,
      shop,
      upgrade: async (more: object) => cluster.apply([...(await render({ ...values, ...more })), identity]),
    };
  }

  return { cluster, issue, certify, client, produce, expectAllRecords, roll, install };
}

const timeout = 600_000;
const replicate = 'streambus cluster reassign --replicas 3 --spread --wait';

describe.skipIf(!canRunPods())('the plain manifest (needs root, ip and curl)', { timeout }, () => {
  it('replaces that of 0.3.0 without downtime, and serves other namespaces once the certificate allows it', async () => {
    const { cluster, certify, client, produce, expectAllRecords, roll } = await setUp();
    const names = 'streambus,streambus-0.streambus,streambus-1.streambus,streambus-2.streambus,streambus-broker';
    await certify(`streambus certs create --client billing --broker 0=${names}`);
    await cluster.apply(documentsOf(earlierManifest));
    await cluster.reconcile();
    await (await client('brokers', undefined, 'streambus-admin')).exec(createOrders);
    const near = await client('brokers');

    await cluster.apply(manifest);
    await roll(near);
    await certify(commandWith('certs add --replace'));
    for (const log of await roll(near)) expect(log).toContain('the certificate lacks *.streambus.brokers.svc');

    const shop = await client('shop', 'streambus.brokers.svc:9092');
    await expect(shop.exec('getent hosts streambus-0.streambus')).rejects.toThrow('exited with 2');
    await produce(shop);
    await expectAllRecords(shop);
  });
});

describe.skipIf(!canRunPods() || !hasProgram('helm'))('the chart (needs root, ip, curl and helm)', { timeout }, () => {
  it('serves another namespace through a rolling restart, then external clients, and scales', async () => {
    const { cluster, expectAllRecords, roll, install } = await setUp();
    const { admin, shop, upgrade } = await install(valuesWith('image'));
    const external = valuesWith('broker-{id}');
    await upgrade(external);
    for (const log of await roll(shop)) expect(log).not.toContain('the certificate lacks');

    const password = 'umask 077; echo a-password-for-tests > /tmp/password';
    await admin.exec(`${password}; streambus users add ann --new-password-file /tmp/password
      streambus acls add ann --allow read --topic orders`);
    const { spec } = shop.template;
    const outside = await cluster.createPod(
      'outside',
      { spec: { ...spec, containers: [{ ...spec.containers[0], env: [] }] } },
      null,
    );
    await outside.exec(password);
    const credentials = '--tls-ca /etc/streambus/authority.pem --user ann --password-file /tmp/password';
    await expectAllRecords(outside, `--bootstrap broker-0.kafka.example:9094 ${credentials}`);

    await upgrade({ ...external, ...valuesWith('replicas') });
    await cluster.reconcile();
    expect(await admin.exec('streambus cluster status')).toContain('streambus-3.streambus.brokers.svc:9092');
    await admin.exec('streambus cluster remove 3 --move');
    await cluster.lose(3);
    await expectAllRecords(shop);
  });

  it('lets a replaced pod lead only when its name resolves, also if the next pod stops at once', async () => {
    const { cluster, produce, expectAllRecords, install } = await setUp({ dnsCacheMs: 30_000, variables: [] });
    const { shop } = await install({});
    // Pod 1 dials both others, so it joins although they cannot resolve it.
    for (const untilItLeads of [() => cluster.logged(/moved leaderships back/), () => cluster.stop(0)]) {
      await cluster.stop(1);
      await cluster.reconcile();
      await untilItLeads();
      const [resolved] = (await shop.exec('getent hosts streambus-1.streambus.brokers.svc')).split(' ');
      expect(resolved).toBe(cluster.pods.get('streambus-1')?.ip);
      await produce(shop);
    }
    await expectAllRecords(shop);
  });

  it('serves clients of the old CA after cert-manager has renewed it, until it leaves the trust bundle', async () => {
    const { cluster, issue, client, produce, expectAllRecords } = await setUp();
    const [before, after] = [
      await issue(commandWith('certs create')),
      await issue(commandWith('certs create'), 'next'),
    ];
    const [oldCa, newCa] = [(await before('admin'))['authority.pem'], (await after('admin'))['authority.pem']];
    /** cert-manager writes only the CA that has issued the certificate. */
    const managed = ({ 'broker.pem': broker, 'client.pem': own = broker, 'authority.pem': ca }: Strings) => ({
      'tls-combined.pem': `${own}`,
      'ca.crt': `${ca}`,
    });
    const objects = await render(valuesWith('certManager'));
    const trust = (text: string) =>
      cluster.apply([
        ...objects,
        { kind: 'ConfigMap', metadata: { name: 'streambus-trust' }, data: { 'ca.crt': text } },
      ]);
    await trust(`${oldCa}${newCa}`);
    cluster.setSecret('streambus-tls', managed(await before('broker-0')));
    cluster.setSecret('streambus-admin', managed(await before('admin')));
    cluster.setSecret('billing-tls', { ...(await before('billing')), 'authority.pem': `${oldCa}${newCa}` });
    await cluster.reconcile();
    const admin = await cluster.createPod('admin', oneOf(objects, 'Deployment').spec.template);
    await admin.exec(createOrders);
    const shop = await client('shop', 'streambus.brokers.svc:9092');
    await shop.exec(`echo '${newCa}' > /tmp/new-ca`);

    cluster.setSecret('streambus-tls', managed(await after('broker-0')));
    for (const name of ['streambus-0', 'streambus-1', 'streambus-2']) {
      await cluster.pods.get(name)?.syncVolumes();
      const url = `https://${name}.streambus.brokers.svc:9644/health/live`;
      await eventually(() => shop.exec(`curl --silent --show-error --cacert /tmp/new-ca ${url}`));
      await produce(shop);
    }
    await eventually(() => admin.exec('streambus cluster status --check'));
    await cluster.stop(0);
    await cluster.reconcile();
    await expectAllRecords(shop);

    await trust(`${newCa}`);
    cluster.setSecret('streambus-admin', managed(await after('admin')));
    for (const pod of cluster.pods.values()) await pod.syncVolumes();
    await eventually(() => expect(shop.exec('streambus topics list')).rejects.toThrow('closed the connection'));
    await eventually(() => admin.exec('streambus cluster status --check'));
  });

  it('serves clients through a rolling restart in pods that have only IPv6', async () => {
    const { expectAllRecords, roll, install } = await setUp({ family: 6 });
    const { shop } = await install(valuesWith('broker-{id}'));
    await roll(shop);
    await expectAllRecords(shop);
    await eventually(() => shop.exec(`bash -c ': < /dev/tcp/broker-0.kafka.example/9094'`));
  });

  it('restores a backup after the loss of all volumes', async () => {
    const { cluster, produce, expectAllRecords, install } = await setUp();
    await cluster.createClaim('backups');
    const { admin, shop, upgrade } = await install({
      ...valuesWith('claimName'),
      config: { 'backup.max.delay.ms': 1000 },
    });
    const writtenMs = Date.now();
    await eventually(async () => {
      const status = await admin.exec('streambus backup status');
      expect(Date.parse(/complete until (\S+Z)/.exec(status)?.[1] ?? '')).toBeGreaterThan(writtenMs);
    });
    const restore = { stopped: true, joinBroker: 0, job: { command: 'restore' } };
    await cluster.kill(0, 1, 2);
    await upgrade(restore);
    expect(await cluster.runJob()).toEqual({ code: 1, output: expect.stringContaining('is not empty') });

    await cluster.lose(0, 1, 2);
    await expect(cluster.startBroker(0)).rejects.toThrow('this volume has no cluster');
    await cluster.lose(0);
    await upgrade(restore);
    const { code, output } = await cluster.runJob();
    expect(code, output).toBe(0);
    await upgrade({ joinBroker: 0 });
    await cluster.reconcile();
    await admin.exec(replicate);
    await cluster.stop(0);
    await produce(shop);
    await cluster.reconcile();
    await expectAllRecords(shop);
    await eventually(() => admin.exec('streambus backup status'));
  });

  it('replaces one volume, and recovers from the loss of two', async () => {
    const { cluster, produce, expectAllRecords, install } = await setUp();
    const { admin, shop, upgrade } = await install({});
    await upgrade(valuesWith('joinBroker'));
    await cluster.lose(0);
    await expect(cluster.startBroker(0)).rejects.toThrow('cluster replace 0');
    await eventually(() => admin.exec('streambus cluster replace 0'));
    await cluster.kill(0);
    await cluster.reconcile();
    await produce(shop);
    await eventually(() => admin.exec('streambus cluster status --check'));

    await cluster.kill(0, 1, 2);
    await cluster.lose(0, 1);
    await upgrade(valuesWith('recover'));
    expect(await cluster.runJob()).toEqual({ code: 1, output: expect.stringContaining('nothing was changed') });
    await upgrade({ ...valuesWith('recover'), job: { command: 'recover', acceptLoss: true } });
    const { code, output } = await cluster.runJob();
    expect(code, output).toBe(0);
    await upgrade({ joinBroker: 2 });
    await cluster.reconcile();
    await admin.exec(replicate);
    await cluster.stop(2);
    await produce(shop);
    await cluster.reconcile();
    await expectAllRecords(shop);
  });
});

it('a pod waits until the cluster is healthy before it stops, unless its broker is down', async () => {
  await using temporary = await makeTemporaryDirectory();
  const containers = await LocalContainers.create(temporary.path, ['streambus-0:9644']);
  const command = ['streambus', 'certs', 'create', '--broker', '0=streambus-0.streambus'];
  expect(await containers.start({ host: 'laptop', command, mounts: {} }).ended).toMatchObject({ code: 0 });
  const directory = join(temporary.path, 'streambus-certs', 'broker-0');
  const pem = await readFile(join(directory, 'broker.pem'));
  const responses: (number | 'reset')[] = [503, 'reset', 200];
  const stopResponses: number[] = [];
  let delaySeconds = 0;
  let readiness = 200;
  const server = createServer({ key: pem, cert: pem }, ({ url }, response) => {
    if (url === '/health/ready') return void response.writeHead(readiness).end();
    const status = url === '/health/cluster' ? (responses.shift() ?? 500) : (stopResponses.shift() ?? 404);
    if (status === 'reset') response.destroy();
    else if (url === '/health/stop' && delaySeconds > 0) response.end(JSON.stringify({ delaySeconds: delaySeconds-- }));
    else response.writeHead(status).end();
  });
  const [, port] = containers.addressOf('streambus-0:9644').split(':');
  server.listen(Number(port), '127.0.0.1');
  await once(server, 'listening');
  const hook = oneOf(manifest, 'StatefulSet').spec.template.spec.containers[0].lifecycle?.preStop.exec.command ?? [];
  const pod = { host: 'streambus-0', mounts: { '/etc/streambus': directory } };
  expect(await containers.start({ ...pod, command: hook }).ended).toEqual({ code: 0, output: '' });
  expect(responses).toEqual([]);
  // The mock has imitated an image without /health/stop so far.
  responses.push(200, 200);
  stopResponses.push(503, 200);
  expect(await containers.start({ ...pod, command: hook }).ended).toEqual({ code: 0, output: '' });
  expect([...responses, ...stopResponses]).toEqual([]);
  // A drained broker is not ready, and does not report a healthy cluster.
  readiness = 503;
  stopResponses.push(503, 200);
  expect(await containers.start({ ...pod, command: hook }).ended).toEqual({ code: 0, output: '' });
  expect(stopResponses).toEqual([]);
  // It waits for the delay of a new pod, but only until the deadline, and that is not a failure.
  delaySeconds = 2;
  stopResponses.push(200, 200, 200);
  expect(await containers.start({ ...pod, command: hook }).ended).toEqual({ code: 0, output: '' });
  expect(stopResponses).toEqual([]);
  const expired = hook.map((word) => word.replace('120 * 1000', '1000'));
  delaySeconds = 60;
  expect(await containers.start({ ...pod, command: expired }).ended).toEqual({ code: 0, output: '' });
  delaySeconds = 0;
  expect(await containers.start({ ...pod, command: expired }).ended).toEqual({
    code: 1,
    output: expect.stringContaining('timed out waiting for /health/stop'),
  });
  server.closeAllConnections();
  server.close();
  expect(await containers.start({ ...pod, command: hook }).ended).toEqual({ code: 0, output: '' });
});
