/** @typedef {{ readonly passed: number, readonly failed: number, readonly skipped: number }} Counts */

/**
 * The last line of a test run: `N passed, N failed`, with `, N skipped` if there are any.
 *
 * @param {Counts} counts
 * @param {boolean} succeeded - A run can also fail outside of every test, which counts as one failure.
 */
export function closingLine({ passed, failed, skipped }, succeeded) {
  return `${passed} passed, ${succeeded ? failed : Math.max(1, failed)} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}
