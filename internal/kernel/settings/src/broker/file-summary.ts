import type { NearMiss } from '../configuration/near-miss.ts';
import type { EffectiveConfig } from '../configuration/resolve.ts';
import { safeguardedKeys } from '../configuration/safeguards.ts';

/** What a broker needs to know about its configuration file, beyond the resulting values. */
export interface FileSummary {
  readonly nearMisses: readonly NearMiss[];
  /** The settings of the file and the environment that keep data. The data directory stores them for the next start. */
  readonly settings: Readonly<Record<string, string>>;
}

export function summarizeFile({ entries, nearMisses }: EffectiveConfig): FileSummary {
  const own = entries.filter(
    ({ key, source }) =>
      (source === 'file' || source === 'environment') && safeguardedKeys.some((each) => each === key),
  );
  return { nearMisses, settings: Object.fromEntries(own.map(({ key, value }) => [key, value])) };
}
