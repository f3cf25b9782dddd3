interface DirectoryOption {
  readonly directory?: string | undefined;
  readonly folder?: string | undefined;
}

/**
 * The value of the option `directory`, or of its older name `folder`.
 *
 * @param what - the call, such as `openLog`
 * @param createError - for a missing path, or two different ones. Default: a TypeError
 */
export function directoryOf(
  what: string,
  { folder, directory = folder }: DirectoryOption,
  createError: (message: string) => Error = (message) => new TypeError(message),
): string {
  if (directory === undefined) throw createError(`directory of ${what} is missing; it must be a non-empty string`);
  if (folder === undefined || folder === directory) return directory;
  throw createError(`directory of ${what} is "${directory}" and folder "${folder}"; give only one of them`);
}
