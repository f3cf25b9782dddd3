import type { manageMirrors } from '@streambus/broker-api';
import type { ResponseOf } from '@streambus/kafka';

/** A response, and the version in which the broker has sent it. */
export type Response = ResponseOf<typeof manageMirrors> & { readonly version: number };
export type Mirror = Response['mirrors'][number];
type Missing = NonNullable<Mirror['missing']>[number];

/** The kind of a queue whose records are copied, but which this cluster cannot load. */
export const unusableQueue = 'queue';

const shownLines = 30;
const notCompared = 'the broker has an earlier version that does not compare the clusters; upgrade it';

/** What to do while the mirror runs, for the kinds whose messages do not say it. */
const remedies: Readonly<Record<string, string>> = {
  paused: '"streambus mirror resume" lets it catch up',
  source:
    'repair the connection with "streambus mirror alter", or fail over with "streambus mirror stop --accept-loss"',
  settings: 'change it with "streambus topics alter"',
};

/** The verdict of `status`, and what to do. */
export function describeStatus(mirror: Mirror, isHealthy: boolean): string {
  const { name, problem, partitions, completeUntilMs } = mirror;
  if (isHealthy) return `mirror ${name} is complete${until(completeUntilMs)}\n${list(problem ? [problem] : [])}`;
  const returning = new Set(partitions.filter(({ state }) => state === 'returning').map(({ topic }) => topic));
  const lines = [
    ...(mirror.state === 'stopping' ? [`its stop was interrupted; repeat "streambus mirror stop ${name}"`] : []),
    ...(problem === '' || mirror.missing?.some(({ message }) => message.includes(problem)) ? [] : [problem]),
    ...Array.from(returning, (topic) => `${topic} is returning to the records of the source cluster`),
    ...describeMissing(mirror, remedies),
  ];
  return `mirror ${name} is incomplete${recordsUntil(mirror)}\n${list(lines, shownLines)}`;
}

/** The verdict of `stop`, and what to do. A loss is listed in full, since the command cannot be repeated. */
export function describeStop(mirror: Mirror): string {
  const { name, partitions, missing, completeUntilMs } = mirror;
  const stopped = partitions.filter(({ state }) => state === 'stopped').length;
  if (stopped === 0 && !isStopped(mirror))
    return `mirror ${name} is not stopped${recordsUntil(mirror)}\n${list(describeMissing(mirror, remedies), shownLines)}`;
  const done = `stopped ${stopped} of ${partitions.length} partitions of mirror ${name}`;
  if (missing?.length && missing.every(({ kind }) => kind === unusableQueue))
    return `${done}, but not all queues can be used\n${list(describeMissing(mirror))}`;
  if (missing?.length !== 0) return `${done} with a loss${recordsUntil(mirror)}\n${list(describeMissing(mirror))}`;
  if (!isStopped(mirror) || stopped === 0) return `${done}\n`;
  return `${done}; all records were copied${completeUntilMs < 0 ? '' : `, complete${until(completeUntilMs)}`}\n`;
}

/** A broker of an earlier version reports only the partitions. */
export function isStopped(mirror: Mirror): boolean {
  return mirror.missing === null ? mirror.partitions.every(({ state }) => state === 'stopped') : mirror.isStopped;
}

/** The verdict of a change, and what to do. */
export function describeChange(verdict: string, response: Response): string {
  const [mirror] = response.mirrors;
  const lines = [...(mirror?.problem ? [mirror.problem] : []), ...(mirror?.missing ? describeMissing(mirror) : [])];
  return `${verdict}\n${describeFindings(response)}${list(lines)}`;
}

/** Every range that only this cluster has, and then the advice, which may be to remove them. */
export function describeFindings({ uncopied, advice }: Pick<Response, 'uncopied' | 'advice'>): string {
  return list([...withMessages(uncopied).map(({ message }) => message), ...advice]);
}

/** The ranges as `--json` has them. */
export function withMessages(uncopied: Response['uncopied']): readonly { readonly message: string }[] {
  return uncopied.map((range) => {
    const { topic, partition, fromOffset, toOffset } = range;
    const text =
      toOffset < 0
        ? `offsets from ${fromOffset} on were never copied, if there are any; its leader does not respond`
        : `offsets ${fromOffset} to ${toOffset - 1} were never copied`;
    return { ...range, message: `${topic}-${partition}: ${text}` };
  });
}

/** One line for each difference, but one for all items with the same remedy. */
function describeMissing({ missing }: Mirror, defaults: typeof remedies = {}): readonly string[] {
  if (missing === null) return [notCompared];
  const keyOf = (one: Missing): unknown => (one.item === '' || one.remedy === '' ? one : `${one.kind} ${one.remedy}`);
  return Array.from(Map.groupBy(missing, keyOf).values(), (group) => {
    const [{ kind, message, remedy }] = group as [Missing];
    const what = group.length === 1 ? message : `${kind} not copied: ${group.map(({ item }) => item).join(', ')}`;
    return [what, remedy || defaults[kind]].filter(Boolean).join('; ');
  });
}

function until(timeMs: number): string {
  return timeMs < 0 ? '' : ` until ${new Date(timeMs).toISOString()}`;
}

function recordsUntil({ completeUntilMs }: Mirror): string {
  return completeUntilMs < 0 ? '' : `; its records are complete${until(completeUntilMs)}`;
}

function list(lines: readonly string[], maxLines = lines.length): string {
  const others = lines.length > maxLines ? [`${lines.length - maxLines} more; --json shows all`] : [];
  return [...lines.slice(0, maxLines), ...others].map((line) => `  - ${line}\n`).join('');
}
