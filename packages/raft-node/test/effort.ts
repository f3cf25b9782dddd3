/** Chooses between the size of an ordinary test, and the one with which `full-size.long.test.ts` repeats it. */
export function sized<Size>(ordinary: Size, full: Size): Size {
  return process.env['RAFT_NODE_FULL_SIZE'] === undefined ? ordinary : full;
}

/** The integers from `first` to `last`. Ordinary tests get two at each end, and every seventh in between. */
export function sampleRange(first: number, last: number): number[] {
  const all = Array.from({ length: last - first + 1 }, (_, at) => first + at);
  return sized(
    all.filter((value) => value < first + 2 || value > last - 2 || value % 7 === 0),
    all,
  );
}
