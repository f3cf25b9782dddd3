import * as z from 'zod/mini';
import { LogError } from './errors.ts';

export function invalidOption(message: string): LogError {
  return new LogError('LOG_INVALID_OPTION', message);
}

export function path(): z.ZodMiniString<string> {
  return z.string().check(z.minLength(1));
}

export function optionalPath(): z.ZodMiniOptional<z.ZodMiniString<string>> {
  return z.optional(path());
}
