import { once } from 'node:events';
import { mkdir, readFile } from 'node:fs/promises';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { documentsOf, LocalContainers, readRepositoryFile } from '../src/index.ts';

interface Container {
  readonly command: readonly string[];
  readonly args: readonly [script: string];
  readonly env: readonly { readonly name: string; readonly value: string }[];
}

interface StatefulSet {
  readonly kind: 'StatefulSet';
  readonly spec: {
    readonly replicas: number;
    readonly template: { readonly spec: { readonly containers: readonly [Container & Stoppable] } };
  };
}

interface Stoppable {
  readonly lifecycle: { readonly preStop: { readonly exec: { readonly command: readonly string[] } } };
}

const { spec } = documentsOf('deploy/kubernetes/streambus.yaml').find(
  (document): document is StatefulSet => (document as StatefulSet).kind === 'StatefulSet',
) as StatefulSet;
const [broker] = spec.template.spec.containers;
const [adminPod] = documentsOf('deploy/kubernetes/admin.yaml') as readonly [
  { readonly spec: { readonly containers: readonly [Container] } },
];
const [admin] = adminPod.spec.containers;

const environmentOf = ({ env }: Container) => Object.fromEntries(env.map(({ name, value }) => [name, value]));

it('the pods of deploy/kubernetes become a cluster, which another one can join', async () => {
  await using temporary = await makeTemporaryDirectory();
  const directory = temporary.path;
  // One more than at first, for when `replicas` is raised.
  const hosts = Array.from({ length: spec.replicas + 1 }, (_, id) => `streambus-${id}`);
  const containers = await LocalContainers.create(
    directory,
    hosts.flatMap((host) => [9092, 9093, 9644].map((port) => `${host}:${port}`)),
  );
  const create =
    /^streambus certs create(?:.*\\\n)*.*$/m.exec(readRepositoryFile('docs/guides/kubernetes.md'))?.[0] ?? '';
  const created = await containers.start({ host: 'laptop', command: ['sh', '-c', create], mounts: {} }).ended;
  expect(created).toMatchObject({ code: 0 });

  const certificates = join(directory, 'streambus-certs');
  const podOf = async (host: string) => {
    const data = join(directory, host);
    await mkdir(data, { recursive: true });
    return {
      host,
      environment: environmentOf(broker),
      mounts: { '/etc/streambus': join(certificates, 'broker-0'), '/var/lib/streambus': data },
    };
  };
  const start = async (host: string) =>
    containers.start({ ...(await podOf(host)), command: [...broker.command, ...broker.args] });

  await using first = await start('streambus-0');
  await using second = await start('streambus-1');
  await using third = await start('streambus-2');
  for (const each of [first, second, third]) await each.line(/^streambus ready .*/m);

  /** Runs a command in the pod for that, which otherwise waits for one. */
  const streambus = async (line: string): Promise<string> => {
    const command = `exec streambus ${line} --bootstrap ${containers.addressOf('streambus-0:9092')}`;
    const { code, output } = await containers.start({
      host: 'streambus-admin',
      command: [...admin.command, admin.args[0].replace('exec sleep infinity', command)],
      environment: environmentOf(admin),
      mounts: {
        '/etc/streambus': join(certificates, 'admin'),
        '/tmp/client.properties': join(directory, 'client.properties'),
      },
    }).ended;
    expect(code, output).toBe(0);
    return output;
  };
  await streambus('topics create orders');

  const preStop = { ...(await podOf('streambus-0')), command: broker.lifecycle.preStop.exec.command };
  expect(await containers.start(preStop).ended).toEqual({ code: 0, output: '' });

  await using added = await start('streambus-3');
  await added.line(/^streambus ready .*/m);
  expect(await streambus('cluster status')).toContain(containers.addressOf('streambus-3:9092'));
});

it('a pod waits until the cluster is healthy before it stops, unless its broker is down', async () => {
  await using temporary = await makeTemporaryDirectory();
  const containers = await LocalContainers.create(temporary.path, ['streambus-0:9644']);
  const command = ['streambus', 'certs', 'create', '--broker', '0=streambus-0.streambus'];
  expect(await containers.start({ host: 'laptop', command, mounts: {} }).ended).toMatchObject({ code: 0 });
  const directory = join(temporary.path, 'streambus-certs', 'broker-0');
  const pem = await readFile(join(directory, 'broker.pem'));
  const responses: (number | 'reset')[] = [503, 'reset', 200];
  const server = createServer({ key: pem, cert: pem }, ({ url }, response) => {
    const status = url === '/health/cluster' ? (responses.shift() ?? 500) : 404;
    if (status === 'reset') response.destroy();
    else response.writeHead(status).end();
  });
  const [, port] = containers.addressOf('streambus-0:9644').split(':');
  server.listen(Number(port), '127.0.0.1');
  await once(server, 'listening');
  const { exec } = broker.lifecycle.preStop;
  const pod = { host: 'streambus-0', environment: environmentOf(broker), mounts: { '/etc/streambus': directory } };
  expect(await containers.start({ ...pod, command: exec.command }).ended).toEqual({ code: 0, output: '' });
  expect(responses).toEqual([]);
  server.closeAllConnections();
  server.close();
  expect(await containers.start({ ...pod, command: exec.command }).ended).toEqual({ code: 0, output: '' });
});
