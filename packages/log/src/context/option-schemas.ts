import { is } from '@streambus/runtime';
import * as z from 'zod/mini';
import { LogError } from './errors.ts';

export function invalidOption(message: string): LogError {
  return new LogError('LOG_INVALID_OPTION', message);
}

export function integer(min: number, max: number = Number.MAX_SAFE_INTEGER): z.ZodMiniCustom<number, number> {
  return z.custom<number>(...is.integer(min, max));
}

export function path(): z.ZodMiniString<string> {
  return z.string().check(z.minLength(1));
}

export function optionalPath(): z.ZodMiniOptional<z.ZodMiniString<string>> {
  return z.optional(path());
}

/** The value of the option `directory`, or of its older name. @throws LogError `LOG_INVALID_OPTION` */
export function directoryOf(options: {
  readonly directory?: string | undefined;
  readonly folder?: string | undefined;
}): string {
  const { folder, directory = folder } = options;
  if (directory === undefined) throw invalidOption('directory is missing; it must be a path');
  if (folder === undefined || folder === directory) return directory;
  throw invalidOption(`directory is ${directory}, but its alias folder is ${folder}; give only one`);
}
