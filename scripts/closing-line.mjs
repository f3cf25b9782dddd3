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

/**
 * Adds up the closing lines of the test tasks in turbo's output.
 *
 * @param {readonly string[]} lines
 * @returns {Counts}
 */
export function sumCounts(lines) {
  const found = lines.map((line) => /^\S+:test: (\d+) passed, (\d+) failed(?:, (\d+) skipped)?$/.exec(line));
  const sum = (/** @type {number} */ index) => found.reduce((total, match) => total + Number(match?.[index] ?? 0), 0);
  return { passed: sum(1), failed: sum(2), skipped: sum(3) };
}
