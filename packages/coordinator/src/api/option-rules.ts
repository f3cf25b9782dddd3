import { is } from '@streambus/runtime';
import * as z from 'zod/mini';
import { CoordinatorError } from './errors.ts';

export function integer(
  fallback: number,
  min = 1,
  max: number = 2 ** 31 - 1,
): z.ZodMiniDefault<z.ZodMiniCustom<number, number>> {
  return z._default(z.custom<number>(...is.integer(min, max)), fallback);
}

export function invalidOptions(message: string): CoordinatorError {
  return new CoordinatorError('COORDINATOR_OPTION_INVALID', message);
}
