import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { documentsOf, LocalContainers } from '../src/index.ts';

interface Service {
  readonly command: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly healthcheck: { readonly test: readonly string[] };
  readonly ports: readonly string[];
}

interface ComposeFile {
  readonly services: Readonly<Record<'broker-1' | 'broker-2' | 'broker-3', Service>> & {
    readonly certificates: { readonly entrypoint: readonly string[]; readonly command: readonly string[] };
  };
}

const { services } = documentsOf('deploy/compose/compose.yaml')[0] as ComposeFile;
const hosts = ['broker-1', 'broker-2', 'broker-3'] as const;

it('the services of deploy/compose become a cluster for clients inside and outside', async () => {
  await using temporary = await makeTemporaryDirectory();
  const directory = temporary.path;
  const containers = await LocalContainers.create(
    directory,
    hosts.flatMap((host) => [9092, 9093, 9094, 9644].map((port) => `${host}:${port}`)),
  );
  // Files get the user of the container, which this machine need not have.
  await writeFile(join(directory, 'bin', 'chown'), '#!/bin/sh\n', { mode: 0o755 });
  const { certificates } = services;
  const script = certificates.command.map((text) => text.replaceAll('$$', '$'));
  const created = containers.start({
    host: 'certificates',
    command: [...certificates.entrypoint, ...script],
    mounts: { '/brokers': join(directory, 'brokers') },
  });
  expect(await created.ended).toMatchObject({ code: 0 });

  const containerOf = (host: (typeof hosts)[number], command: readonly string[]) => {
    const { environment, ports } = services[host];
    const published = ports
      .map((text) => text.split(':'))
      .map(([, outer, inner]) => [`localhost:${outer}`, `${host}:${inner}`]);
    const data = join(directory, 'brokers', host.slice(-1));
    return {
      host,
      command,
      environment,
      mounts: { '/var/lib/streambus': data },
      published: Object.fromEntries(published),
    };
  };
  const start = async (host: (typeof hosts)[number]) => {
    await containers.translateFiles(join(directory, 'brokers', host.slice(-1), 'config'), host);
    return containers.start(containerOf(host, ['streambus', ...services[host].command.split(' ')]));
  };
  await using first = await start('broker-1');
  await using second = await start('broker-2');
  await using third = await start('broker-3');
  for (const each of [first, second, third]) await each.line(/^streambus ready .*/m);

  const [, ...healthCheck] = services['broker-2'].healthcheck.test;
  expect(await containers.start(containerOf('broker-2', healthCheck)).ended).toEqual({ code: 0, output: '' });
  // Each listener names its own addresses.
  for (const port of [9092, 9094]) {
    const options = `--bootstrap ${containers.addressOf(`broker-1:${port}`)} --command-config streambus-certs/admin/client.properties`;
    const status = containers.start({
      host: 'laptop',
      command: ['streambus', 'cluster', 'status', ...options.split(' ')],
      mounts: {},
    });
    const { output } = await status.ended;
    for (const host of hosts) expect(output).toContain(containers.addressOf(`${host}:${port}`));
  }
});
