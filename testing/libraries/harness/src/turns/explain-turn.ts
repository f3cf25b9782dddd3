import type { Profiler } from 'node:inspector';

/** A turn of the event loop, and what ran in it. */
export interface LongTurn {
  /** CPU time. */
  readonly ms: number;
  /** The calls that took at least a fifth of it, each with its callers, the longest first. */
  readonly causes: readonly string[];
}

/** What V8's profiler returns, with the fields that Node always fills. */
export interface CpuProfile extends Profiler.Profile {
  readonly samples: number[];
  readonly timeDeltas: number[];
}

/** A smaller part of a turn is no cause. */
const leastShare = 0.2;
const shownCallers = 6;

/** Names what ran between two times, in microseconds of the profile's clock. Inner calls are followed while one of them takes most of its caller's time. */
export function explainTurn(profile: CpuProfile, startedUs: number, endedUs: number): string[] {
  const { nodes, samples, timeDeltas, startTime } = profile;
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const parents = new Map(nodes.flatMap((node) => (node.children ?? []).map((child) => [child, node.id] as const)));
  const totals = new Map<number, number>();
  let all = 0;
  let atUs = startTime;
  for (const [index, sample] of samples.entries()) {
    const delta = timeDeltas[index] ?? 0;
    atUs += delta;
    if (atUs <= startedUs || atUs > endedUs || byId.get(sample)?.callFrame.functionName === '(idle)') continue;
    all += delta;
    for (let id: number | undefined = sample; id !== undefined; id = parents.get(id))
      totals.set(id, (totals.get(id) ?? 0) + delta);
  }
  const least = all * leastShare;
  const largeChildren = (id: number): number[] =>
    (byId.get(id)?.children ?? []).filter((child) => (totals.get(child) ?? 0) >= least);
  return [...totals]
    .filter(([id, total]) => total >= least && parents.has(id) && largeChildren(id).length === 0)
    .toSorted(([, one], [, other]) => other - one)
    .map(([id, total]) => {
      const callers: string[] = [];
      for (let at: number | undefined = id; at !== undefined && callers.length < shownCallers; at = parents.get(at)) {
        const name = nameOf(byId.get(at));
        if (name !== undefined) callers.push(name);
      }
      return `${Math.round((total / all) * 100)} % ${callers.join(' < ')}`;
    });
}

function nameOf(node: Profiler.ProfileNode | undefined): string | undefined {
  if (node === undefined || node.callFrame.functionName === '(root)') return undefined;
  const { functionName, url, lineNumber } = node.callFrame;
  const file = url.slice(url.lastIndexOf('/') + 1);
  return `${functionName || '(anonymous)'}${file === '' ? '' : ` ${file}:${lineNumber + 1}`}`;
}
