/** Limit on remembered parts per segment. Beyond it, the shortest part is forgotten. */
const maxParts = 64;

interface Part {
  from: number;
  to: number;
}

/**
 * The byte ranges of a segment whose frames were verified when they were written or read, and can be sent to readers
 * directly from the file.
 *
 * Invariant: the ranges are sorted and never adjacent, so a fully read segment has exactly one.
 */
export class CheckedParts {
  #parts: Part[] = [];

  /** @param from - the start of a frame */
  add(from: number, to: number): void {
    if (from >= to) return;
    const last = this.#parts.at(-1);
    // Appends and sequential readers continue the last part.
    if (last !== undefined && last.to === from) {
      last.to = to;
      return;
    }
    const isApart = (part: Part): boolean => part.to < from || part.from > to;
    const touched = this.#parts.filter((part) => !isApart(part));
    const merged = {
      from: Math.min(from, ...touched.map((part) => part.from)),
      to: Math.max(to, ...touched.map((part) => part.to)),
    };
    this.#parts = [...this.#parts.filter(isApart), merged].sort((one, other) => one.from - other.from);
    if (this.#parts.length > maxParts) this.#forgetShortest();
  }

  /** The end of the part that contains a position; the position itself if it was not checked. */
  endFrom(position: number): number {
    return this.#parts.find(({ from, to }) => from <= position && position < to)?.to ?? position;
  }

  /** Forgets everything from a position on. */
  cut(position: number): void {
    this.#parts = this.#parts.filter(({ from }) => from < position);
    const last = this.#parts.at(-1);
    if (last !== undefined) last.to = Math.min(last.to, position);
  }

  #forgetShortest(): void {
    const lengths = this.#parts.map(({ from, to }) => to - from);
    this.#parts.splice(lengths.indexOf(Math.min(...lengths)), 1);
  }
}
