import { type ListedObject, type ListOptions, type ListPage, maxPageSize } from './object-store.ts';

/** Cuts a list of all objects into pages, as a store does. */
export function* pagesOf(all: readonly ListedObject[], options: ListOptions): Generator<ListPage, void, void> {
  const { prefix = '', after = '', inFolders = false, pageSize = maxPageSize } = options;
  const own = all
    .filter(({ key }) => key.startsWith(prefix) && key > after)
    .sort((one, other) => (one.key < other.key ? -1 : 1));
  let objects: ListedObject[] = [];
  let folders: string[] = [];
  let last: string | undefined;
  for (const object of own) {
    const end = inFolders ? object.key.indexOf('/', prefix.length) : -1;
    const directory = end < 0 ? undefined : object.key.slice(0, end + 1);
    if (directory !== undefined && directory === last) continue;
    if (objects.length + folders.length === pageSize) {
      yield { objects, folders };
      [objects, folders] = [[], []];
    }
    if (directory === undefined) objects.push(object);
    else folders.push(directory);
    last = directory;
  }
  yield { objects, folders };
}
