import { type Api, type ApiVersionsRow, versionsOf } from '@streambus/kafka';

/** The APIs that a broker supports. */
export interface OfferedVersions {
  /** The level of a feature that the cluster has agreed on, such as `transaction.version`; 0 for none. */
  levelOf(feature: string): number;
  /** The newest version that both sides support, up to `maxVersion`. Undefined if there is none. */
  common(api: Api, maxVersion?: number): number | undefined;
}

/** Reads the rows of an ApiVersions response. */
export function offeredVersions(
  rows: readonly ApiVersionsRow[],
  features: readonly { readonly name: string; readonly maxVersionLevel: number }[] = [],
): OfferedVersions {
  const byKey = new Map(rows.map((row) => [row.apiKey, row]));
  /** Cached per API, because `versionsOf` parses strings. */
  const newest = new Map<Api, { readonly min: number; readonly max: number } | undefined>();
  const negotiate = (api: Api): { readonly min: number; readonly max: number } | undefined => {
    const offered = byKey.get(api.key);
    if (offered === undefined) return undefined;
    const { minServedVersion, maxServedVersion } = versionsOf(api);
    return {
      min: Math.max(offered.minVersion, minServedVersion),
      max: Math.min(offered.maxVersion, maxServedVersion),
    };
  };
  return {
    levelOf: (feature) => features.find(({ name }) => name === feature)?.maxVersionLevel ?? 0,
    common(api, maxVersion = Number.POSITIVE_INFINITY) {
      if (!newest.has(api)) newest.set(api, negotiate(api));
      const range = newest.get(api);
      if (range === undefined) return undefined;
      const version = Math.min(range.max, maxVersion);
      return version >= range.min ? version : undefined;
    },
  };
}
