import { type Clock, mapInTurns, nextTurn } from '@streambus/runtime';

/** Work in progress takes kilobytes for each element, so `Promise.all` over a request's array could fill the heap. */
const maxConcurrent = 1000;

/** Does asynchronous work for each element of an array in a request, in as many turns as necessary. */
export async function mapElements<Item, Result>(
  clock: Clock,
  items: readonly Item[],
  work: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let at = 0; at < items.length; at += maxConcurrent) {
    // Work that ends at once would otherwise stay within one turn.
    if (at > 0) await nextTurn(clock);
    const running = await mapInTurns(clock, items.slice(at, at + maxConcurrent), (item) => {
      const result = work(item);
      // A failure is thrown below, but may happen turns earlier.
      result.catch(() => {});
      return result;
    });
    results.push(...(await Promise.all(running)));
  }
  return results;
}
