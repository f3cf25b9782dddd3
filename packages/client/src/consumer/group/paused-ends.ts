import { delay, fallbackTo } from '@streambus/runtime';
import { findEnds } from '../read/find-ends.ts';
import type { GroupContext } from './group-context.ts';

const intervalMs = 2000;

/** Keeps the ends of paused partitions up to date, for their lag. They are not fetched, which would report them. */
export async function watchPausedEnds({ link, options, partitions }: GroupContext, signal: AbortSignal): Promise<void> {
  const isolationLevel = options.uncommitted === true ? 0 : 1;
  for (;;) {
    await delay(link.ports.clock, intervalMs, signal).catch(() => {});
    const paused = [...partitions].flatMap(({ source }) => (source?.isPaused && !source.isOver ? [source] : []));
    for (const [topic, sources] of Map.groupBy(paused, ({ topic }) => topic)) {
      if (signal.aborted) return;
      const indexes = sources.map(({ partition }) => partition);
      const ends = await findEnds(link, topic, indexes, isolationLevel, intervalMs).catch(fallbackTo(undefined));
      for (const source of sources)
        if (source.isPaused) source.endOffset = ends?.get(source.partition) ?? source.endOffset;
    }
    if (signal.aborted) return;
  }
}
