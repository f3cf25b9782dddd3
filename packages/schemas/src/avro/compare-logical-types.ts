import type { Incompatibility } from '../base/incompatibility.ts';
import { Comparison } from './compare.ts';
import { logicalTypeOf } from './logical-types.ts';
import { type AvroType, isNamed, type UnionType } from './model.ts';

/** Also finds changed logical types. Schema resolution ignores them, so most readers take the number in the new unit. */
export class LogicalTypeComparison extends Comparison {
  readonly misreads: Incompatibility[] = [];

  override canRead(reader: AvroType, writer: AvroType, path = '', depth = 0): boolean {
    if (!super.canRead(reader, writer, path, depth)) return false;
    const [wanted, written] = [meaningOf(reader), meaningOf(writer)];
    if (wanted === undefined || written === undefined) return true;
    if (wanted.name !== written.name || wanted.scale !== written.scale || wanted.precision < written.precision) {
      const message = `${this.roles.reader} has ${describe(wanted)}, ${this.roles.writer} has ${describe(written)}`;
      this.misreads.push({ code: 'LOGICAL_TYPE_CHANGED', path, message });
    }
    return true;
  }

  /** Readers prefer a branch of the writer's kind to a promotion. */
  override candidates(union: UnionType, writer: AvroType): readonly AvroType[] {
    const candidates = super.candidates(union, writer);
    const same = isNamed(writer) ? undefined : candidates.find(({ kind }) => kind === writer.kind);
    return same === undefined ? candidates : [same];
  }
}

/** The precision and the scale are 0 unless it is a decimal. */
interface Meaning {
  readonly name: string;
  readonly precision: number;
  readonly scale: number;
}

function meaningOf(type: AvroType): Meaning | undefined {
  if (type.kind === 'union' || logicalTypeOf(type) === undefined) return undefined;
  const { logicalType, precision, scale = 0 } = type.properties;
  const name = String(logicalType);
  return name === 'decimal'
    ? { name, precision: Number(precision), scale: Number(scale) }
    : { name, precision: 0, scale: 0 };
}

function describe({ name, precision, scale }: Meaning): string {
  return name === 'decimal' ? `a decimal with precision ${precision} and scale ${scale}` : name;
}
