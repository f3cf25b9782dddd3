import * as z from 'zod/mini';

export function directoryFields(): Record<'directory' | 'folder', z.ZodMiniOptional<z.ZodMiniString<string>>> {
  const path = z.optional(z.string().check(z.minLength(1)));
  return { directory: path, folder: path };
}
