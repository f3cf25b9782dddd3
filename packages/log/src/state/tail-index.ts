const numbersPerFrame = 3;
const minRemovedNumbers = 1024 * numbersPerFrame;

/**
 * The offsets and memory positions of the frames at the end of a log, oldest first. They are plain numbers, because an
 * object for each small frame would be larger than the frame, and each would outlive the minor garbage collections.
 */
export class TailIndex {
  #numbers: number[] = [];
  /** The numbers before this index belong to removed frames. */
  #head = 0;
  #startPosition = 0;

  get length(): number {
    return (this.#numbers.length - this.#head) / numbersPerFrame;
  }

  push(firstOffset: number, nextOffset: number, endPosition: number): void {
    this.#numbers.push(firstOffset, nextOffset, endPosition);
  }

  firstOffset(frame: number): number {
    return this.#numbers[this.#head + frame * numbersPerFrame] as number;
  }

  nextOffset(frame: number): number {
    return this.#numbers[this.#head + frame * numbersPerFrame + 1] as number;
  }

  /** The start position of a frame; for {@link length}, the end position of the last one. */
  position(frame: number): number {
    return frame === 0 ? this.#startPosition : (this.#numbers[this.#head + frame * numbersPerFrame - 1] as number);
  }

  /** The number of frames that end at or before `offset`. */
  countBefore(offset: number): number {
    let low = 0;
    let high = this.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.nextOffset(middle) > offset) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  removeFirst(count: number): void {
    this.#startPosition = this.position(count);
    this.#head += count * numbersPerFrame;
    // Moving the rest costs little per frame only if a fair share is removed.
    if (this.length > 0 && this.#head < Math.max(minRemovedNumbers, this.#numbers.length / 4)) return;
    this.#numbers = this.#numbers.slice(this.#head);
    this.#head = 0;
  }

  keepFirst(count: number): void {
    this.#numbers.length = this.#head + count * numbersPerFrame;
  }
}
