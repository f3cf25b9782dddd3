import { conforms, is, type Rule } from '@streambus/runtime';
import * as z from 'zod/mini';
import { TransportError } from './errors.ts';

export const maxTimeMs: number = 2 ** 31 - 1;

export const plaintextPolicies = ['loopback-only', 'anywhere-without-encryption'] as const;
export const tlsUses = ['required', 'preferred'] as const;

export function invalidOption(message: string): TransportError {
  return new TransportError('TRANSPORT_INVALID_OPTION', message);
}

/** An integer option with a default. */
export function integer(
  fallback: number,
  min: number,
  max: number = Number.MAX_SAFE_INTEGER,
): z.ZodMiniDefault<z.ZodMiniCustom<number, number>> {
  return z._default(z.custom<number>(...is.integer(min, max)), fallback);
}

/** A positive integer that stays absent if it is not given. */
export function optionalLimit(): z.ZodMiniOptional<z.ZodMiniCustom<number, number>> {
  return z.optional(z.custom<number>(...is.integer(1)));
}

/** A name that is sent to peers. Half of a surrogate pair would arrive as another character. */
export function isName(maxBytes: number): Rule {
  const test = (value: unknown): boolean =>
    typeof value === 'string' && value !== '' && value.isWellFormed() && Buffer.byteLength(value) <= maxBytes;
  return [test, `a string of 1 to ${maxBytes} bytes of valid Unicode`];
}

export const isDialAddress: Rule = [
  (value) =>
    conforms(value, is.address) &&
    Reflect.get(value as object, 'host') !== '' &&
    Reflect.get(value as object, 'port') !== 0,
  '{ host, port } with a host, and a port from 1 to 65535',
];
