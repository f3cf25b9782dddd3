import type { RecordedSettings } from '../configuration/doubts.ts';
import type { NearMiss } from '../configuration/near-miss.ts';
import type { EffectiveConfig } from '../configuration/resolve.ts';
import { safeguardedKeys } from '../configuration/safeguards.ts';

/** What a broker needs to know about its configuration file, beyond the resulting values. */
export interface FileSummary extends RecordedSettings {
  readonly nearMisses: readonly NearMiss[];
}

export function summarizeFile({ entries, nearMisses, variables }: EffectiveConfig): FileSummary {
  const own = entries.filter(
    ({ key, source }) =>
      (source === 'file' || source === 'environment') && safeguardedKeys.some((each) => each === key),
  );
  return { nearMisses, variables, settings: Object.fromEntries(own.map(({ key, value }) => [key, value])) };
}
