import * as z from 'zod/mini';

export function integer(fallback: number, min = 1): z.ZodMiniDefault<z.ZodMiniNumberFormat> {
  return z._default(z.int().check(z.gte(min), z.lte(2 ** 31 - 1)), fallback);
}
