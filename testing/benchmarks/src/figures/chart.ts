import { median } from '../statistics.ts';
import { drawPanels, type Panel } from '../sustained/chart.ts';
import { findComparison, type Results } from './results.ts';

const systems = { streambus: 'StreamBus', kafka: 'Apache Kafka' };

/** Draws the round of each system whose worst second is the median. */
export function drawDisruptions(results: Results): string {
  const panelOf = (id: string, title: string): Panel => ({
    title: `${title}: p99 latency of each second`,
    curves: Object.keys(systems).map((system) => {
      const rounds = (findComparison(results, id)[system] ?? []).map(({ p99sMs = [] }) => [p99sMs].flat());
      const worstMs = rounds.map((seconds) => Math.max(...seconds));
      return rounds[worstMs.indexOf(median(worstMs))] ?? [];
    }),
  });
  return drawPanels(Object.values(systems), [
    panelOf('catch-up', 'A consumer catches up'),
    panelOf('restart', 'One broker of a rolling restart'),
  ]);
}
