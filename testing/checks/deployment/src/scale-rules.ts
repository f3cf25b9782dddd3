import { parse, stringify } from 'yaml';

interface RuleFile {
  readonly groups: readonly { readonly rules: { expr: string; for?: string }[] }[];
}

const unitMs: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** A metric of StreamBus that measures an age or a lag, with its selector. Timestamps and range vectors do not match. */
const durationMetric = /\bstreambus_\w+(?<!_timestamp)_seconds\b(?:\{[^}]*\})?(?![[{])/g;

/**
 * Rewrites alerting rules as if time ran `speed` times as fast: `for`, ranges and the horizon of `predict_linear` get
 * shorter, and the ages that brokers report get longer. Thresholds stay as they are shipped.
 */
export function scaleRules(rules: string, speed: number): string {
  const file = parse(rules) as RuleFile;
  const shorten = (duration: string): string => `${Math.ceil(millisecondsOf(duration) / speed)}ms`;
  for (const rule of file.groups.flatMap((group) => group.rules)) {
    if (rule.for !== undefined) rule.for = shorten(rule.for);
    rule.expr = rule.expr
      .replaceAll(/\[(\d+[smhd])\]/g, (_, range: string) => `[${shorten(range)}]`)
      .replaceAll(/(predict_linear\([^\]]*\]), ([^)]*)\)/g, `$1, ($2) / ${speed})`)
      .replaceAll(/time\(\) - process_start_time_seconds\{[^}]*\}/g, `($&) * ${speed}`)
      .replaceAll(durationMetric, `($& * ${speed})`);
  }
  return stringify(file);
}

function millisecondsOf(duration: string): number {
  const [, count, unit = ''] = /^(\d+)([smhd])$/.exec(duration) ?? [];
  const ms = unitMs[unit];
  if (ms === undefined) throw new Error(`cannot scale the duration ${duration}: it must be a number with s, m, h or d`);
  return Number(count) * ms;
}
