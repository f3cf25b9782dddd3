/** Returns the longest prefix whose batches total at most `maxBytes`, but at least one element. */
export function withinBytes<Item>(
  items: readonly Item[],
  maxBytes: number,
  bytesOf: (item: Item) => number,
): readonly Item[] {
  let bytes = 0;
  for (let index = 0; index < items.length; index++) {
    bytes += bytesOf(items[index] as Item);
    if (bytes > maxBytes && index > 0) return items.slice(0, index);
  }
  return items;
}
