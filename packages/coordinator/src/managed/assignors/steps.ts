/**
 * A computation that can be continued in a later turn of the event loop after each step. A step yields its size: 1 is
 * the work for a partition or a member.
 */
export type Steps<Result> = Generator<number, Result, undefined>;

/** Does all steps at once. */
export function finishSteps<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
  }
}
