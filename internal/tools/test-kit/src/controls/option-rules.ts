import { defineOptions, type OptionsReader, type Rule, showValue } from '@streambus/runtime';
import * as z from 'zod/mini';
import { invalidOptions } from '../options/start-options.ts';

export const isDuration: Rule = [
  (value) => Number.isFinite(value) && (value as number) >= 0,
  'a number of milliseconds from 0',
];

export const optionalName = (): z.ZodMiniOptional<z.ZodMiniString<string>> =>
  z.optional(z.string().check(z.minLength(1)));

export const timeout = (defaultMs: number): z.ZodMiniDefault<z.ZodMiniCustom<number, number>> =>
  z._default(z.custom<number>(...isDuration), defaultMs);

/** @throws ConfigError */
export function checkValue(what: string, value: unknown, [test, allowed]: Rule): void {
  if (!test(value)) throw invalidOptions(`${what} is ${showValue(value)}; it must be ${allowed}`);
}

export const readRestartOptions: OptionsReader<{ readonly onNewDisk?: boolean }, { readonly onNewDisk: boolean }> =
  defineOptions('restart', () => z.strictObject({ onNewDisk: z._default(z.boolean(), false) }), invalidOptions);
