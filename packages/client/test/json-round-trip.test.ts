import type { Random } from '@streambus/runtime';
import { firstSeed, seedCount } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import * as z from 'zod/mini';
import { json } from '../src/index.ts';

const count = seedCount(500, 10_000);
const context = { topic: 'orders', part: 'value' } as const;

interface Case {
  readonly schema: z.ZodMiniType;
  readonly value: unknown;
  /** The value without the fields that the schema lacks. */
  readonly declared: unknown;
  /** Whether JSON loses something that the schema reads, so that the codec may refuse it. */
  readonly isLossy: boolean;
}

class Private {
  readonly #content: unknown;

  constructor(content: unknown) {
    this.#content = content;
  }

  reveal(): unknown {
    return this.#content;
  }
}

const convert = <Schema extends z.ZodMiniType>(schema: Schema, change: (value: z.output<Schema>) => unknown) =>
  z.pipe(schema, z.transform(change));

function pick(random: Random, choices: readonly (() => Case)[]): Case {
  return (choices[random.below(choices.length)] as () => Case)();
}

function drawLeaf(random: Random): Case {
  const leaf = (schema: z.ZodMiniType, value: unknown, isLossy = false) => ({
    schema,
    value,
    declared: value,
    isLossy,
  });
  const [number, date] = [random.below(3), new Date(1 + random.uint32())];
  if (random.below(12) === 0)
    return pick(random, [
      () => leaf(z.catch(z.date(), new Date(0)), date, true),
      () => leaf(convert(z.catch(z.nullable(z.date()), null), Number), date, true),
      () => leaf(z.object({ total: z._default(z.number(), -1) }), Object.create({ total: number }), true),
      () => leaf(z.unknown(), new Set([number]), true),
      () => leaf(z.unknown(), Infinity, true),
    ]);
  return pick(random, [
    () => leaf(z._default(z.number(), 0), number),
    () => leaf(z.catch(z.number(), 0), number),
    () => leaf(z.string(), date.toJSON()),
    () => leaf(z.date(), date),
    () => leaf(z.coerce.date(), date),
    () => leaf(convert(z.date(), Number), date),
    () => leaf(z.unknown(), { any: [{ number }, {}] }),
    () => leaf(z.looseObject({}), { number }),
    () => leaf(z.nullable(z.string()), null),
  ]);
}

function drawObject(random: Random, a: Case, b: Case): Case {
  let calls = 0;
  const generators = [() => random.uint32(), () => random.below(2), () => calls++ % 2, () => calls++ >> 2];
  const generated = z._default(z.number(), generators[random.below(8)] ?? 0);
  const schema = z.object({ a: z.optional(a.schema), b: b.schema, generated });
  return {
    schema: random.below(2) === 0 ? schema : convert(schema, ({ a: renamed, ...rest }) => ({ renamed, ...rest })),
    value: { a: a.value, surplus: [undefined, 'secret', new Date(0), new Set([1])][random.below(4)], b: b.value },
    declared: { a: a.declared, b: b.declared },
    isLossy: a.isLossy || b.isLossy,
  };
}

function draw(random: Random, depth: number): Case {
  if (depth === 0) return drawLeaf(random);
  const inner = draw(random, depth - 1);
  const { schema, value, declared, isLossy } = inner;
  const withSchema = (outer: z.ZodMiniType) => ({ ...inner, schema: outer });
  const object = () => drawObject(random, inner, draw(random, random.below(depth)));
  const dictionary = { isLossy, value: { key: value }, declared: { key: declared } };
  return pick(random, [
    object,
    object,
    () => ({ isLossy, schema: z.array(schema), value: [value, value], declared: [declared, declared] }),
    () => ({ ...dictionary, schema: z.record(z.string(), schema) }),
    () => ({ ...dictionary, schema: convert(z.record(z.string(), schema), (all) => new Map(Object.entries(all))) }),
    () => withSchema(z.union([z.boolean(), schema])),
    () => withSchema(convert(schema, async (output) => [output])),
    // The codec cannot compare private state.
    () => (isLossy ? inner : withSchema(convert(schema, (output) => new Private(output)))),
  ]);
}

/** An output with its private state, and without generated values. */
function reveal(output: unknown): unknown {
  if (output instanceof Private) return reveal(output.reveal());
  if (output instanceof Map || output instanceof Set || Array.isArray(output)) return [...output].map(reveal);
  if (typeof output !== 'object' || output === null || output instanceof Date) return output;
  const fields = Object.entries(output).filter(([name]) => name !== 'generated');
  return Object.fromEntries(fields.map(([name, member]) => [name, reveal(member)]));
}

it('sends exactly the declared fields and reads the same output back, or refuses a loss', async () => {
  for (let seed = firstSeed; seed < firstSeed + count; seed++) {
    const random = createSeededRandom(seed);
    const { schema, value, declared, isLossy } = draw(random, 1 + random.below(3));
    const [codec, label] = [json(schema), `TEST_SEED=${seed} ${JSON.stringify(value)}`];
    const sent = String(await (async () => await codec.encode(value, context))().catch(String));
    if (isLossy && sent.includes('allowLoss')) continue;
    expect(sent, label).toBe(JSON.stringify(declared));
    const read = await codec.decode(Buffer.from(sent), context);
    expect(reveal(read), label).toEqual(reveal(await schema.parseAsync(value)));
  }
});
