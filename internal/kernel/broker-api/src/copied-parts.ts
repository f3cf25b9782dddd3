/** The topic setting with {@link CopiedParts}. It remains after the mirror ends, for a failback. */
export const partsKey = 'streambus.mirror.parts';

/** What the last mirror of a topic copied besides its records. */
export interface CopiedParts {
  readonly parts: readonly string[];
  readonly groups: string;
}

export function copiedPartsOf(configs: ReadonlyMap<string, string>): CopiedParts {
  const [, parts = '', groups = ''] = /^([^;]*);(.*)$/s.exec(configs.get(partsKey) ?? '') ?? [];
  return { parts: parts.split(',').filter(Boolean), groups };
}
