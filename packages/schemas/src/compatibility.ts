import { checkArgument, defineOptions, is, type OptionsReader } from '@streambus/runtime';
import * as z from 'zod/mini';
import { isSchema } from './base/check-arguments.ts';
import type { Incompatibility } from './base/incompatibility.ts';
import type { Schema } from './base/schema.ts';

/**
 * The compatibility that a new schema version must keep. BACKWARD: consumers with the new schema can read old
 * records. FORWARD: consumers with the old schema can read new records. FULL: both. Transitive levels check against
 * all earlier versions, the others against the latest only.
 */
export const compatibilityLevels = [
  'NONE',
  'BACKWARD',
  'BACKWARD_TRANSITIVE',
  'FORWARD',
  'FORWARD_TRANSITIVE',
  'FULL',
  'FULL_TRANSITIVE',
] as const;

export type CompatibilityLevel = (typeof compatibilityLevels)[number];

/** Why a new version is not compatible with an earlier one. */
export interface VersionProblem extends Incompatibility {
  /** `BACKWARD`: the new schema cannot read old records. `FORWARD`: the old schema cannot read new records. */
  readonly direction: 'BACKWARD' | 'FORWARD';
  /** The index of the earlier version in `earlier`. */
  readonly version: number;
}

export interface CompatibilityOptions {
  /**
   * Limits the time of each comparison: 1000 steps take about a millisecond. Default 200,000, which only
   * pathological schemas reach.
   */
  readonly maxSteps?: number;
  /**
   * Also reports the changes of a JSON Schema that registries accept without proof: options of a `oneOf` that may
   * overlap, and changes around a `$dynamicRef`. Default false.
   */
  readonly strict?: boolean;
  /**
   * Also reports the changes that registries accept although values change their meaning: a Protobuf field or enum
   * value with another number, and an Avro logical type with another name or scale, or less precision. Default false.
   */
  readonly misreads?: boolean;
}

interface ResolvedOptions {
  readonly maxSteps?: number | undefined;
  readonly strict?: boolean | undefined;
  readonly misreads?: boolean | undefined;
}

const readOptions: OptionsReader<CompatibilityOptions, ResolvedOptions> = defineOptions('checkCompatibility', () =>
  z.object({
    maxSteps: z.optional(z.custom<number>(...is.number())),
    strict: z.optional(z.boolean()),
    misreads: z.optional(z.boolean()),
  }),
);

/**
 * Lists the reasons why a schema cannot be the next version. Empty if it is compatible.
 *
 * @param earlier - all earlier versions, oldest first
 * @throws SchemaError SCHEMA_TOO_COMPLEX if a comparison exceeds a limit
 */
export function checkCompatibility(
  level: CompatibilityLevel,
  next: Schema,
  earlier: readonly Schema[],
  options: CompatibilityOptions = {},
): VersionProblem[] {
  checkArgument('level', level, is.oneOf(...compatibilityLevels));
  checkArgument('next', next, isSchema);
  checkArgument('earlier', earlier, is.arrayOf(isSchema));
  const resolved = readOptions(options);
  if (level === 'NONE') return [];
  const first = level.endsWith('_TRANSITIVE') ? 0 : Math.max(0, earlier.length - 1);
  const isBackward = !level.startsWith('FORWARD');
  const isForward = !level.startsWith('BACKWARD');
  return earlier
    .slice(first)
    .flatMap((schema, index) => [
      ...(isBackward ? compare(next, schema, 'BACKWARD', first + index, resolved) : []),
      ...(isForward ? compare(schema, next, 'FORWARD', first + index, resolved) : []),
    ]);
}

function compare(
  reader: Schema,
  writer: Schema,
  direction: VersionProblem['direction'],
  version: number,
  { maxSteps, strict, misreads }: ResolvedOptions,
): VersionProblem[] {
  const isBackward = direction === 'BACKWARD';
  if (reader.type !== writer.type) {
    const [from, to] = isBackward ? [writer.type, reader.type] : [reader.type, writer.type];
    return [
      {
        code: 'SCHEMA_TYPE_CHANGED',
        path: '',
        message: `the type of the schema changed from ${from} to ${to}`,
        direction,
        version,
      },
    ];
  }
  const roles = isBackward
    ? { reader: 'the new schema', writer: 'the old schema' }
    : { reader: 'the old schema', writer: 'the new schema' };
  return [
    ...reader.findReadProblems(writer, roles, maxSteps, strict),
    ...((misreads ? reader.findMisreads?.(writer, roles, maxSteps) : undefined) ?? []),
  ].map((problem) => ({ ...problem, direction, version }));
}
