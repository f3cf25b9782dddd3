import { describeBalancing } from '../client/balance.ts';
import { formatTable, toCell } from '../output/table.ts';
import type { WatchReport } from './report.ts';

export interface ScreenSize {
  readonly columns: number;
  readonly rows: number;
}

/** The minimum height of a table: its heading, one row, and the count of omitted rows. */
const leastRows = 3;

const stopHint = 's stops balancing';
/** If fewer columns are left for the reason, the hint is omitted. */
const leastColumns = 20;

/**
 * Lays a report out: problems first, then brokers, topics and groups, as many of each as there is room for.
 *
 * @param failure - why the report is not the newest
 * @returns lines that fit, without control characters
 */
export function layOut(
  report: WatchReport,
  failure: string | undefined,
  { columns, rows }: ScreenSize,
): readonly string[] {
  const { time, controller, partitions, recordsPerSecond, clusterId } = report;
  const counts = `${partitions} partitions  ${formatRate(recordsPerSecond)} records/s`;
  const title = `${time.slice(11, 19)} UTC  controller ${controller < 0 ? '-' : controller}  ${counts}`;
  const right = columns < 100 ? 'q quits' : `cluster ${clusterId ?? '?'}  q quits`;
  const problems = [...(failure === undefined ? [] : [failure]), ...report.problems].map((text) => `! ${toCell(text)}`);
  const maxProblems = Math.max(1, Math.floor(rows / 4));
  const shown =
    problems.length > maxProblems
      ? [...problems.slice(0, maxProblems - 1), moreOf(problems, maxProblems - 1)]
      : problems;
  const top = [
    spread(title, right, columns),
    ...(shown.length === 0 ? ['no problems'] : shown),
    ...balanceLine(report, columns),
  ];
  const tables = [brokerTable(report), topicTable(report), groupTable(report)].filter((table) => table.length > 1);
  return [...top, ...share(tables, rows - top.length)].slice(0, rows).map((line) => fit(line, columns));
}

/** Shown only if partitions are moving, or would be moved. */
function balanceLine({ balance }: WatchReport, columns: number): readonly string[] {
  if (balance === null || balance.moves.length === 0) return [];
  const [{ reason } = { reason: '' }] = balance.moves;
  const text = toCell(`${describeBalancing(balance)}: ${reason}`);
  const room = columns - stopHint.length - 2;
  return [balance.isEnabled && room >= leastColumns ? spread(fit(text, room), stopHint, columns) : text];
}

/** Whether automatic balancing is on, so that it can be stopped. */
export function isBalancing({ balance }: Pick<WatchReport, 'balance'>): boolean {
  return balance?.isEnabled === true && balance.moves.length > 0;
}

/**
 * Divides the rows among tables: small tables are shown whole, and the others share the rest. Each has a blank line
 * above it.
 */
function share(tables: readonly (readonly string[])[], rows: number): readonly string[] {
  const lines: string[] = [];
  let left = rows;
  tables.forEach((table, index) => {
    const rest = tables.slice(index + 1);
    const wanted = rest.reduce((sum, { length }) => sum + length + 1, 0);
    const fair = Math.floor(left / (rest.length + 1));
    // The first tables matter most.
    const room = Math.min(Math.max(fair, left - wanted, leastRows + 1), left) - 1;
    if (room < Math.min(table.length, leastRows)) return;
    const some = table.length <= room ? table : [...table.slice(0, room - 1), moreOf(table, room - 1)];
    lines.push('', ...some);
    left -= some.length + 1;
  });
  return lines;
}

function moreOf(all: readonly unknown[], shown: number): string {
  return `  … ${all.length - shown} more`;
}

function brokerTable({ brokers }: WatchReport): readonly string[] {
  const inOrder = brokers.toSorted((one, other) => Number(one.status === 'active') - Number(other.status === 'active'));
  const rows = inOrder.map((each) => [
    ...[String(each.id), each.status, each.address, String(each.leaders), String(each.replicas), each.metadata],
    formatRate(each.recordsPerSecond),
  ]);
  return toLines(['BROKER', 'STATUS', 'ADDRESS', 'LEADS', 'REPLICAS', 'METADATA', 'RECORDS/S'], rows);
}

function topicTable({ topics }: WatchReport): readonly string[] {
  const rows = topics.map(({ topic, recordsPerSecond }) => [formatRate(recordsPerSecond), topic]);
  return toLines(['RECORDS/S', 'TOPIC'], rows);
}

function groupTable({ groups }: WatchReport): readonly string[] {
  const rows = groups.map(({ group, state, lag, lagPerSecond, isBeyondEnd }) => [
    ...[lag === null ? '-' : String(lag), isBeyondEnd ? 'BEYOND END' : describeTrend(lagPerSecond), state],
    group,
  ]);
  return toLines(['LAG', 'TREND', 'STATE', 'GROUP'], rows);
}

function describeTrend(lagPerSecond: number | null): string {
  if (lagPerSecond === null || lagPerSecond === 0) return '-';
  return `${lagPerSecond > 0 ? '+' : ''}${lagPerSecond}/s`;
}

function toLines(headings: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  return formatTable(headings, rows).split('\n').slice(0, -1);
}

function formatRate(rate: number | null): string {
  return rate === null ? '-' : String(rate);
}

/** Aligns two strings at the ends of a line. The second is omitted if it does not fit. */
function spread(left: string, right: string, columns: number): string {
  const gap = columns - left.length - right.length;
  return gap < 2 ? left : `${left}${' '.repeat(gap)}${right}`;
}

function fit(line: string, columns: number): string {
  return line.length <= columns ? line : `${line.slice(0, Math.max(0, columns - 1))}…`;
}
