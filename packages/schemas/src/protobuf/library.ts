import requireLibrary from './require-library.cts';

type Library = typeof import('@bufbuild/protobuf') &
  typeof import('@bufbuild/protobuf/txtpb') &
  typeof import('@bufbuild/protobuf/wire') &
  typeof import('@bufbuild/protobuf/wkt');

let loaded: Library | undefined;

/** The exports of `@bufbuild/protobuf`, which is loaded with the first Protobuf schema. */
export function library(): Library {
  loaded ??= (requireLibrary as unknown as () => Library)();
  return loaded;
}

/** Runs a library call that parses input. The library has no error class for bad input, and throws built-in errors. */
export function attempt<T>(run: () => T, onBadInput: (problem: string) => T): T {
  try {
    return run();
  } catch (error) {
    const { name, code, message } = error as NodeJS.ErrnoException;
    if (name !== 'Error' && name !== 'RangeError' && code !== 'ERR_ENCODING_INVALID_ENCODED_DATA') throw error;
    return onBadInput(message);
  }
}
