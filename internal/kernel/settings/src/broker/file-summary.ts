import type { NearMiss } from '../configuration/near-miss.ts';
import type { EffectiveConfig } from '../configuration/resolve.ts';
import { retentionKeys } from '../configuration/safeguards.ts';

/** What a broker needs to know about its configuration file, beyond the resulting values. */
export interface FileSummary {
  readonly nearMisses: readonly NearMiss[];
  /** The file's retention settings. The data directory stores them, for a start that finds the file empty. */
  readonly retention: Readonly<Record<string, string>>;
}

export function summarizeFile({ entries, nearMisses }: EffectiveConfig): FileSummary {
  const own = entries.filter(({ key, source }) => source === 'file' && retentionKeys.some((each) => each === key));
  return { nearMisses, retention: Object.fromEntries(own.map(({ key, value }) => [key, value])) };
}
