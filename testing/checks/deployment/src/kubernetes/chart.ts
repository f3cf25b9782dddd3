import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { devNull } from 'node:os';
import { join } from 'node:path';
import { parse } from 'yaml';
import { parseDocuments, readRepositoryFile, repositoryPath } from '../repository-files.ts';
import { outputOf } from './output-of.ts';

export const chart: string = repositoryPath('deploy/helm/streambus');
export const earlierManifest = 'testing/checks/deployment/test/fixtures/manifest-0.3.0.yaml';

const guide = readRepositoryFile('docs/guides/kubernetes.md');

/** The YAML examples of the guide. */
export const documentedValues: readonly object[] = Array.from(
  guide.matchAll(/```yaml\n(.*?) *```/gs),
  ([, text = '']) => parse(text) as object,
);

/** The guide's first YAML example that contains a string. */
export function valuesWith(text: string): object {
  const found = documentedValues.find((values) => JSON.stringify(values).includes(text));
  if (found === undefined) throw new Error(`the guide has no values with ${text}`);
  return found;
}

/** The guide's first command that contains a string. */
export function commandWith(text: string): string {
  const lines = guide.replaceAll(/\\\n */g, '').match(/^(streambus|helm) .*/gm);
  const found = lines?.find((line) => line.includes(text));
  if (found === undefined) throw new Error(`the guide has no command with ${text}`);
  return found;
}

/** Runs a command of Helm that needs no cluster. The empty kubeconfig hides the user's clusters. */
export function helmOffline(parameters: readonly string[], values: object): Promise<string> {
  const options = ['--kubeconfig', devNull, '--namespace', 'brokers', '--values', '-'];
  return outputOf('helm', [...parameters, ...options], { input: JSON.stringify(values) });
}

export async function render(values: object, release = 'streambus'): Promise<readonly unknown[]> {
  return parseDocuments(await helmOffline(['template', release, chart], values));
}

/** A checksum of the chart and a manifest, without comments. It reveals a stale manifest where Helm is absent. */
export function checksumWithChart(manifest: string): string {
  const templates = readdirSync(join(chart, 'templates')).map((name) => `templates/${name}`);
  const sources = ['values.yaml', ...templates.sort()].map((path) => readFileSync(join(chart, path), 'utf8'));
  const text = [...sources, manifest]
    .join('')
    .replaceAll('\r', '')
    .replaceAll(/^ *#.*\n/gm, '');
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}
