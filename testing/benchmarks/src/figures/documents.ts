import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findings } from '../sick-broker/scenarios/findings.ts';
import { drawDisruptions } from './chart.ts';
import { formatRounds, formatTable, readCell, readRow, renderGrid, renderSlower, renderTable } from './render.ts';
import type { Results } from './results.ts';
import { failureColumns, faults, grids, headlines, rates, tables } from './tables.ts';

const root = join(import.meta.dirname, '../../../..');
const pages = [
  'README.md',
  'docs/reference/benchmarks.md',
  'packages/raft-node/README.md',
  'packages/transport/README.md',
];
const block = /(?<=<!-- figures: (\S+) -->\n).*?(?=<!-- end of figures -->)/gs;

/** Returns the content that each file with figures should have, by its absolute path. */
export function renderDocuments(results: Results): Map<string, string> {
  const blocks = new Map([
    ...Object.entries(tables).map(([name, table]) => [name, renderTable(results, table)] as const),
    ...Object.entries(grids).map(([name, grid]) => [name, renderGrid(results, grid)] as const),
    ['setup', renderSetup(results)],
    ['headlines', renderHeadlines(results)],
    ['broker-failure', renderBrokerFailure(results)],
    ['several-faults', renderSeveralFaults(results)],
    ['slower', renderSlower(results, Object.values(tables))],
  ]);
  const fill = (_content: string, name: string): string => {
    if (!blocks.has(name)) throw new Error(`there are no figures named ${name}`);
    return `\n${blocks.get(name)}\n\n`;
  };
  const documents = new Map([[join(root, 'docs/images/sustained.svg'), drawDisruptions(results)]]);
  for (const path of pages.map((page) => join(root, page)))
    documents.set(path, readFileSync(path, 'utf8').replace(block, fill));
  return documents;
}

function renderSetup({ machine, parts }: Results): string {
  const all = Object.values(parts).filter((part) => part.machine === undefined);
  const list = (texts: readonly string[]): string => [...new Set(texts)].join(', ');
  const unsteady = all.flatMap(({ warmUps }) => Object.keys(warmUps).filter((name) => !warmUps[name]?.isSteady));
  return [
    `- Commit: ${list(all.map(({ commit }) => `\`${commit}\``))}, measured on ${list(all.map(({ startedAt }) => startedAt.slice(0, 10)))}.`,
    `- Machine: ${renderMachine(machine)}.`,
    `- Versions: ${list(all.flatMap(({ versions }) => Object.entries(versions).map((entry) => entry.join(' '))))}.`,
    ...(unsteady.length === 0
      ? []
      : [`- Warm-ups that reached their time limit before the rate was steady: ${list(unsteady)}.`]),
  ].join('\n');
}

function renderMachine({ system, cores, processor, memoryGiB }: Results['machine']): string {
  return `${system}, ${cores} cores (${processor}), ${memoryGiB} GiB`;
}

function renderHeadlines(results: Results): string {
  const rows = headlines.map((row) => [
    row.label,
    `${formatRounds(readRow(results, row).ratios)} times as ${rates.has(row.figure) ? 'many' : 'long'}`,
  ]);
  return formatTable(
    [`per second, on ${results.machine.cores} cores that clients and servers share`, 'StreamBus: median (range)'],
    rows,
  );
}

/** A bound holds for every run, so the table has the worst value instead of the median. */
function renderSeveralFaults(results: Results): string {
  const rows = Object.entries(findings).map(([name, { label, bound }]) => {
    const { ours } = readRow(results, { label, comparison: `faults-${name}`, figure: 'value' });
    const worst = Math.max(...ours);
    const measured =
      ours.length === 0 ? ['not measured', ''] : [worst.toLocaleString('en'), worst <= bound ? 'yes' : 'no'];
    return [label, bound.toLocaleString('en'), ...measured, `${ours.length}`];
  });
  const table = formatTable(['', 'bound', 'worst', 'within it', 'runs'], rows);
  const part = results.parts['several-faults'];
  if (part?.machine === undefined) return table;
  return `${table}\n\nCommit \`${part.commit}\`, measured on ${part.startedAt.slice(0, 10)}. Machine: ${renderMachine(part.machine)}.`;
}

function renderBrokerFailure(results: Results): string {
  const rows = Object.entries(faults).map(([id, label]) => [
    label,
    ...failureColumns.map(({ system, client }) => {
      const delaysMs = readCell(results, { comparison: `sick-${id}-${client}`, figure: 'longestMs', system });
      return formatRounds(delaysMs.map((ms) => ms / 1000));
    }),
  ]);
  return formatTable(['longest delay of a record, s', ...failureColumns.map(({ heading }) => heading)], rows);
}
