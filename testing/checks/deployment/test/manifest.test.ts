import { expect, it } from 'vitest';
import { checksumWithChart, earlierManifest } from '../src/kubernetes/chart.ts';
import { commandOf, oneOf } from '../src/kubernetes/objects.ts';
import { documentsOf, readRepositoryFile } from '../src/repository-files.ts';

it.each(['streambus.yaml', 'podmonitor.yaml'])('deploy/kubernetes/%s was generated from the current chart', (name) => {
  const text = readRepositoryFile(`deploy/kubernetes/${name}`);
  expect(/^# Checksum: (\w+)/m.exec(text)?.[1], 'generate it as in deploy/README.md').toBe(checksumWithChart(text));
});

it('the manifest keeps the immutable fields, peers, service account and settings of 0.3.0', () => {
  const [before, now] = [earlierManifest, 'deploy/kubernetes/streambus.yaml'].map((path) => {
    const objects = documentsOf(path);
    const { template, ...fields } = oneOf(objects, 'StatefulSet', 'streambus').spec;
    const [broker] = template.spec.containers;
    const settings = broker.env?.filter(({ value }) => value !== undefined);
    return {
      fields,
      service: oneOf(objects, 'Service', 'streambus').spec,
      account: template.spec.serviceAccountName,
      volumes: template.spec.volumes,
      peers: commandOf(broker)
        .join(' ')
        // With an IPv4 address.
        .replaceAll('"$any:9093"', '0.0.0.0:9093')
        .match(/--peer\S+ \S+/g),
      settings: settings?.map(({ name, value }) => `${name}=${value}`).sort(),
    };
  });
  expect(now).toEqual(before);
});
