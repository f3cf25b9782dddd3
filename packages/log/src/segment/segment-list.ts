import { assert, lowerBound } from '@streambus/runtime';
import type { Segment } from './segment.ts';

/** The segments of a log, oldest first. */
export class SegmentList {
  #segments: Segment[];

  constructor(segments: Segment[]) {
    this.#segments = segments;
  }

  get length(): number {
    return this.#segments.length;
  }

  get first(): Segment | undefined {
    return this.#segments[0];
  }

  get last(): Segment | undefined {
    return this.#segments.at(-1);
  }

  get sizeBytes(): number {
    return this.#segments.reduce((total, segment) => total + segment.sizeBytes, 0);
  }

  [Symbol.iterator](): Iterator<Segment> {
    return this.#segments[Symbol.iterator]();
  }

  add(segment: Segment): void {
    assert(segment.baseOffset >= (this.last?.endOffset ?? 0), () => `segment ${segment.baseOffset} out of order`);
    this.#segments.push(segment);
  }

  /** The first segment that ends after `offset`. It contains the offset unless there is a gap. */
  find(offset: number): Segment | undefined {
    return this.#segments[lowerBound(this.#segments, ({ endOffset }) => endOffset <= offset)];
  }

  /** The segments that cover exactly these offsets; undefined if the range does not consist of whole segments. */
  between(fromOffset: number, endOffset: number): Segment[] | undefined {
    const found = this.#segments.filter(({ baseOffset }) => baseOffset >= fromOffset && baseOffset < endOffset);
    const isExact = found[0]?.baseOffset === fromOffset && found.at(-1)?.endOffset === endOffset;
    return isExact ? found : undefined;
  }

  /** Replaces consecutive segments with one. A running iteration continues over the old ones. */
  replace(replaced: readonly Segment[], segment: Segment): void {
    const first = this.#segments.indexOf(replaced[0] as Segment);
    assert(first >= 0, () => `segment ${segment.baseOffset} replaces none`);
    this.#segments = this.#segments.toSpliced(first, replaced.length, segment);
    markRemoved([...replaced]);
  }

  removeFirst(count: number): Segment[] {
    return markRemoved(this.#segments.splice(0, count));
  }

  removeLastWhile(test: (segment: Segment) => boolean): Segment[] {
    let kept = this.#segments.length;
    while (kept > 0 && test(this.#segments[kept - 1] as Segment)) kept--;
    return markRemoved(this.#segments.splice(kept));
  }
}

function markRemoved(segments: Segment[]): Segment[] {
  for (const segment of segments) segment.removed = true;
  return segments;
}
