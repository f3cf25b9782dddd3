import { formatTime } from './format.ts';

/** A time in the browser's zone; the tooltip has it in UTC. */
export function Time({ ms }: { readonly ms: number }) {
  const time = new Date(ms);
  if (Number.isNaN(time.getTime())) return <>{ms}</>;
  const utc = time.toISOString();
  return (
    <time dateTime={utc} title={utc}>
      {formatTime(ms)}
    </time>
  );
}

/** The name of the zone in which this browser shows times. */
export const timeZone: string = new Intl.DateTimeFormat().resolvedOptions().timeZone;
