import type { MetricFamily } from '@streambus/runtime';

/** A table of the page. */
interface Section {
  readonly title: string;
  readonly names: RegExp;
}

/** A metric is in the first section that its name matches. */
const sections: readonly Section[] = [
  { title: 'Cluster', names: /^(cluster_|active_controller)/ },
  { title: 'Requests and connections', names: /^(request|response|connection|queue|quota)/ },
  { title: 'Topics and partitions', names: /^(produced|fetched|sent_file|partition)/ },
  { title: 'Replication', names: /^(replica|isr_|leader_elections|fetch_session|high_watermark_age|failed_replicas)/ },
  { title: 'Consumer groups', names: /^group/ },
  { title: 'Share groups', names: /^share/ },
  { title: 'Transactions', names: /^transaction/ },
  { title: 'Disk and compaction', names: /^(data_disk|sync|compact)/ },
  { title: 'Backup', names: /^backup_/ },
  { title: 'Metadata quorum', names: /^raft_/ },
  { title: 'Connections between brokers', names: /^(peer_|isolated)/ },
  { title: 'Other', names: /^/ },
];

const begin = '<!-- metrics -->\n';
const end = '<!-- end of metrics -->';

/** Replaces the tables of metrics in the page. */
export function documentMetrics(page: string, families: readonly MetricFamily[]): string {
  const left = families.toSorted((one, other) => (one.name < other.name ? -1 : 1));
  const tables = sections.map(({ title, names }) => {
    const own = left.filter(({ name }) => names.test(name.replace('streambus_', '')));
    for (const family of own) left.splice(left.indexOf(family), 1);
    return `### ${title}\n\n${tableOf([['metric', 'type', 'labels', 'meaning'], ...own.map(rowOf)])}\n`;
  });
  return `${page.slice(0, page.indexOf(begin) + begin.length)}\n${tables.join('\n')}\n${page.slice(page.indexOf(end))}`;
}

function rowOf({ name, type, labelNames, help }: MetricFamily): readonly string[] {
  return [`\`${name}\``, type, labelNames.map((label) => `\`${label}\``).join(', '), help.replaceAll('|', '\\|')];
}

/** A Markdown table as the formatter writes it, with aligned columns. */
function tableOf([head = [], ...rows]: readonly (readonly string[])[]): string {
  const widths = head.map((_, column) => Math.max(...[head, ...rows].map((row) => row[column]?.length ?? 0)));
  const lineOf = (row: readonly string[]): string =>
    `| ${widths.map((width, column) => (row[column] ?? '').padEnd(width)).join(' | ')} |`;
  return [lineOf(head), lineOf(widths.map((width) => '-'.repeat(width))), ...rows.map(lineOf)].join('\n');
}
