import type { ComponentChildren } from 'preact';
import { Badge } from '../../parts/badge.tsx';
import { formatBytes, formatCount, formatDuration } from '../../parts/format.ts';
import { Text } from '../../parts/text.tsx';
import { linkTo } from '../../shell/router.ts';

/** Stands for a value that is not known. */
export function Unknown({ reason }: { readonly reason: string }) {
  return (
    <span class="faint" title={reason}>
      <span aria-hidden="true">–</span>
      <span class="unseen">{reason}</span>
    </span>
  );
}

/** Precedes the lag of a group whose committed offset is beyond the end of a partition. */
export function BeyondEnd() {
  return (
    <span title="The group would skip new records. Reset its offsets.">
      <Badge tone="bad">beyond the end</Badge>{' '}
    </span>
  );
}

/** A number; null: unknown. */
export function Count({
  value,
  reason = 'unknown',
}: {
  readonly value: number | null | undefined;
  readonly reason?: string;
}) {
  return value === null || value === undefined ? <Unknown reason={reason} /> : <span>{formatCount(value)}</span>;
}

/**
 * A size; null: unknown.
 *
 * @param isLed - whether the leaders respond, so that only a permission can be missing
 */
export function Bytes({ value, isLed }: { readonly value: number | null | undefined; readonly isLed: boolean }) {
  return value === null || value === undefined ? (
    <Unknown
      reason={
        isLed ? 'unknown: this needs the Describe permission on the cluster' : 'unknown: a leader does not respond'
      }
    />
  ) : (
    <span>{formatBytes(value)}</span>
  );
}

/** `12.5/s`. */
export function formatRate(perSecond: number): string {
  const digits = perSecond >= 100 ? 0 : perSecond >= 1 ? 1 : 2;
  return `${formatCount(Number(perSecond.toFixed(digits)))}/s`;
}

/** Formats a topic's retention by time and by size per partition. */
export function formatRetention({
  retentionMs,
  retentionBytes,
  cleanupPolicy,
}: {
  readonly retentionMs: number | null;
  readonly retentionBytes: number | null;
  readonly cleanupPolicy: string | null;
}): string {
  if (cleanupPolicy === null) return '–';
  if (!cleanupPolicy.includes('delete')) return 'latest by key';
  const time = retentionMs === null || retentionMs < 0 ? undefined : formatDuration(retentionMs);
  const size = retentionBytes === null || retentionBytes < 0 ? undefined : formatBytes(retentionBytes);
  const limits = [time, size].filter((limit) => limit !== undefined).join(' or ');
  const kept = limits === '' ? 'forever' : limits;
  return cleanupPolicy.includes('compact') ? `${kept}, latest by key` : kept;
}

export function GroupLink({ group }: { readonly group: string }) {
  return (
    <a href={linkTo(['groups', group])}>
      <Text value={group} />
    </a>
  );
}

/** Some figures with their names. */
export function Facts({ facts }: { readonly facts: readonly (readonly [name: string, value: ComponentChildren])[] }) {
  return (
    <dl class="facts">
      {facts.map(([name, value]) => (
        <Fact key={name} name={name}>
          {value}
        </Fact>
      ))}
    </dl>
  );
}

/** An entry of a `dl` with the class `facts`. */
export function Fact({ name, children }: { readonly name: string; readonly children: ComponentChildren }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}
