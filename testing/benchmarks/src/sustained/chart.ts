export interface Panel {
  readonly title: string;
  /** For each entry of the legend, a latency in milliseconds for each second. */
  readonly curves: readonly (readonly number[])[];
}

const [width, left, right, panelHeight, panelGap, lineHeight] = [880, 72, 24, 180, 64, 20];
/** Blue and orange differ for color-blind readers too. */
const colors = ['#2f81f7', '#e0730b', '#2da44e', '#bf5af2'];
/** The chart has its own background, because the page around it need not follow the system's theme. */
const style = `text { font: 13px sans-serif; fill: #1f2328 } rect { fill: #fff } line { stroke: #d1d9e0 }
@media (prefers-color-scheme: dark) { text { fill: #e6edf3 } rect { fill: #0d1117 } line { stroke: #3d444d } }`;

/** Returns an SVG document with the latencies over time, on a logarithmic scale. */
export function drawPanels(legend: readonly string[], panels: readonly Panel[]): string {
  const all = panels.flatMap(({ curves }) => curves.flat());
  const lowest = Math.floor(Math.log10(Math.max(1, Math.min(...all))));
  const highest = Math.max(lowest + 1, Math.ceil(Math.log10(Math.max(...all))));
  const text = (atX: number, atY: number, content: string, anchor = 'start'): string =>
    `<text x="${atX}" y="${atY}" text-anchor="${anchor}">${content}</text>`;
  const curve = (index: number, points: string, strokeWidth: number): string =>
    `<polyline fill="none" stroke="${colors[index % colors.length]}" stroke-width="${strokeWidth}" stroke-linejoin="round" points="${points}"/>`;

  const parts = legend.flatMap((name, index) => {
    const y = (index + 1) * lineHeight;
    return [curve(index, `${left},${y} ${left + 24},${y}`, 3), text(left + 32, y + 4, name)];
  });
  let bottom = (legend.length - 1) * lineHeight;
  for (const { title, curves } of panels) {
    const duration = Math.max(1, ...curves.map((seconds) => seconds.length));
    const tickSeconds = [1, 5, 10, 30, 60, 120, 300, 600].find((step) => duration / step <= 12) ?? 3600;
    const x = (second: number): number => left + (second / duration) * (width - left - right);
    bottom += panelGap + panelHeight;
    const y = (ms: number): number =>
      bottom - (Math.max(0, Math.log10(ms) - lowest) / (highest - lowest)) * panelHeight;
    parts.push(text(left, bottom - panelHeight - 12, title));
    for (let power = lowest; power <= highest; power++) {
      const ms = 10 ** power;
      parts.push(`<line x1="${left}" x2="${x(duration)}" y1="${y(ms)}" y2="${y(ms)}"/>`);
      parts.push(text(left - 8, y(ms) + 4, ms < 1000 ? `${ms} ms` : `${ms / 1000} s`, 'end'));
    }
    for (let second = 0; second <= duration; second += tickSeconds)
      parts.push(
        text(x(second), bottom + lineHeight, tickSeconds < 60 ? `${second} s` : `${second / 60} min`, 'middle'),
      );
    for (const [index, seconds] of curves.entries()) {
      const points = seconds.map((ms, second) => `${x(second).toFixed(1)},${y(ms).toFixed(1)}`);
      parts.push(curve(index, points.join(' '), 1));
    }
  }
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${bottom + 2 * lineHeight}" role="img">
<title>Produce latency under sustained load</title>
<style>${style}</style>
<rect width="100%" height="100%"/>
${parts.join('\n')}
</svg>
`;
}
