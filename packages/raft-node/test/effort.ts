import { sized } from '@streambus/runtime/seeds';

/** The integers from `first` to `last`. Ordinary tests get two at each end, and every seventh in between. */
export function sampleRange(first: number, last: number): number[] {
  const all = Array.from({ length: last - first + 1 }, (_, at) => first + at);
  return sized(
    all.filter((value) => value < first + 2 || value > last - 2 || value % 7 === 0),
    all,
  );
}
