import * as z from 'zod/mini';
import { invalidOptions } from '../errors/errors.ts';

interface DirectoryOption {
  readonly directory?: string | undefined;
  readonly folder?: string | undefined;
}

export function directoryFields(): Record<keyof DirectoryOption, z.ZodMiniOptional<z.ZodMiniString<string>>> {
  const path = z.optional(z.string().check(z.minLength(1)));
  return { directory: path, folder: path };
}

/** @throws RaftNodeError `RAFT_NODE_OPTIONS_INVALID` unless the two names give one path */
export function directoryOf({ directory, folder }: DirectoryOption, what: string): string {
  const path = directory ?? folder;
  if (path === undefined) throw invalidOptions(`directory of ${what} is missing; it must be a non-empty string`);
  if (folder === undefined || folder === path) return path;
  throw invalidOptions(`directory of ${what} is "${path}" and folder "${folder}"; give only one of them`);
}
