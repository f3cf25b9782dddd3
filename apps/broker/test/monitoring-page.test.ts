import { readFileSync } from 'node:fs';
import { createExposition } from '@streambus/admin-listener/exposition';
import { createBrokerMetrics, metricsOf } from '@streambus/monitoring';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { documentMetrics } from './monitoring-page.ts';
import { sampleSources } from './sample-sources.ts';

const file = '../../../docs/reference/metrics.md';
const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const page = read(file);
/** Everything with queries: the pages, the alerts and the dashboard. */
const queries = [
  page,
  read('../../../docs/guides/monitoring.md'),
  read('../../../deploy/prometheus/streambus.rules.yml'),
  read('../../../deploy/grafana/streambus.json').replaceAll('\\"', '"'),
].join('\n');
const families = metricsOf('1.2.3', createBrokerMetrics(), sampleSources);

/** Names of all metrics of a scrape, with those of their labels. */
async function readScrape(): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  let text = '';
  for await (const piece of createExposition(() => families, createManualClock()).read()) text += piece;
  const known = new Map<string, Set<string>>();
  for (const [, name = ''] of text.matchAll(/^# TYPE (\S+)/gm)) known.set(name, new Set());
  for (const { name, labelNames } of families) for (const label of labelNames) known.get(name)?.add(label);
  return known;
}

/** The rules and queries of the page: names of metrics, and the labels that follow in braces. */
function usesIn(text: string): readonly { readonly name: string; readonly labels: readonly string[] }[] {
  return Array.from(
    text.matchAll(/\b((?:streambus|process|nodejs)_\w+)(?:\{([^}]*)\})?/g),
    ([, name = '', inside]) => ({
      name,
      labels: Array.from((inside ?? '').matchAll(/(\w+)(?:=|!=|=~|!~)"/g), ([, label = '']) => label),
    }),
  );
}

describe('the pages on metrics, and what is under deploy', () => {
  it('lists the metrics of a scrape', async () => {
    await expect(documentMetrics(page, families)).toMatchFileSnapshot(file);
  });

  it('uses metrics and labels that there are, in alerts and queries too', async () => {
    const known = await readScrape();
    const uses = usesIn(queries);
    expect(uses.length).toBeGreaterThan(100);
    for (const { name, labels } of uses) {
      if (name.endsWith('_')) continue;
      const found = known.get(name) ?? known.get(name.replace(/_(bucket|sum|count)$/, ''));
      expect(found, name).toBeDefined();
      for (const label of labels) expect([...(found ?? []), 'job', 'instance'], name).toContain(label);
    }
  });

  it('groups by labels that the metrics have', async () => {
    const known = await readScrape();
    const grouped = [...queries.matchAll(/by \(([^)]+)\) \((?:\w+\()*(streambus_\w+)/g)];
    expect(grouped.length).toBeGreaterThan(5);
    for (const [, labels = '', name = ''] of grouped) {
      const found = known.get(name) ?? known.get(name.replace(/_bucket$/, ''));
      for (const label of labels.split(', '))
        expect([...(found ?? []), 'le', 'instance', 'broker_cluster'], name).toContain(label);
    }
  });
});
