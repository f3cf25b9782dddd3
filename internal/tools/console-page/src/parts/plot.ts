import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';

const secondsBetweenTicks = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600];

/** Draws a line in the colours of the page. */
export function createPlot(
  place: HTMLElement,
  label: string,
  data: uPlot.AlignedData,
  size: { readonly width: number; readonly height: number },
  format: (value: number) => string,
): uPlot {
  const colour = (name: string): string => resolveColour(place, name);
  const { fontFamily, fontSize } = getComputedStyle(place);
  const rem = Number.parseFloat(fontSize);
  const font = `${0.85 * rem}px ${fontFamily}`;
  const axis = {
    font,
    stroke: colour('--faint'),
    grid: { stroke: colour('--line'), width: 1 },
    ticks: { show: false },
  };
  const time = new Intl.DateTimeFormat('en', { timeStyle: 'medium', hourCycle: 'h23' });
  const times = {
    ...axis,
    incrs: secondsBetweenTicks,
    space: 6.5 * rem,
    size: 2.2 * rem,
    values: (_: uPlot, ticks: readonly number[]) => ticks.map((seconds) => time.format(seconds * 1000)),
  };
  return new uPlot(
    {
      ...size,
      legend: { show: false },
      cursor: { y: false },
      scales: { y: { range: (_, __, max) => [0, Math.max(1, max * 1.1)] } },
      axes: [times, { ...axis, size: 4 * rem, values: (_, ticks) => ticks.map(format) }],
      series: [{}, { label, stroke: colour('--accent'), width: 2, points: { show: false } }],
    },
    data,
    place,
  );
}

/** A canvas does not know `light-dark()`, so an element resolves it. */
function resolveColour(place: HTMLElement, name: string): string {
  const probe = document.createElement('span');
  probe.style.color = `var(${name})`;
  place.append(probe);
  const { color } = getComputedStyle(probe);
  probe.remove();
  return color;
}
