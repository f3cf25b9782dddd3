/** Adds an entry to a binary min-heap. */
export function pushHeap<Entry>(heap: Entry[], entry: Entry, isLess: (left: Entry, right: Entry) => boolean): void {
  let index = heap.length;
  heap.push(entry);
  while (index > 0) {
    const parentIndex = (index - 1) >> 1;
    const parent = heap[parentIndex];
    if (parent === undefined || !isLess(entry, parent)) break;
    heap[index] = parent;
    index = parentIndex;
  }
  heap[index] = entry;
}

/** Removes and returns the least entry of a binary min-heap. */
export function popHeap<Entry>(heap: Entry[], isLess: (left: Entry, right: Entry) => boolean): Entry | undefined {
  const [least] = heap;
  const last = heap.pop();
  if (last === undefined || heap.length === 0) return least;
  let index = 0;
  for (;;) {
    let childIndex = 2 * index + 1;
    const left = heap[childIndex];
    const right = heap[childIndex + 1];
    if (left !== undefined && right !== undefined && isLess(right, left)) childIndex++;
    const child = heap[childIndex];
    if (child === undefined || !isLess(child, last)) break;
    heap[index] = child;
    index = childIndex;
  }
  heap[index] = last;
  return least;
}
