import type * as Vitest from 'vitest';

type Matcher = (this: object, ...parameters: unknown[]) => unknown;

const codeOfLine = / \[SB_\w+\]$/gm;

/**
 * Hides the codes of warnings from the tests of a release that had none: the end of a command's line, and the third argument of
 * `process.emitWarning`. The warning itself is compared as usual.
 *
 * @param vitest - the copy that runs the tests, which is the release's
 */
export function ignoreWarningCodes({ chai, expect }: Pick<typeof Vitest, 'chai' | 'expect'>): void {
  for (const name of ['toBe', 'toMatch', 'toContain', 'toEqual', 'toMatchObject']) {
    chai.util.overwriteMethod(
      chai.Assertion.prototype,
      name,
      (original: Matcher): Matcher =>
        function (...parameters) {
          chai.util.flag(this, 'object', withoutCodes(chai.util.flag(this, 'object')));
          return original.apply(this, parameters);
        },
    );
  }
  for (const name of ['toHaveBeenCalledWith', 'toHaveBeenCalledExactlyOnceWith', 'toHaveBeenLastCalledWith']) {
    chai.util.overwriteMethod(
      chai.Assertion.prototype,
      name,
      (original: Matcher): Matcher =>
        function (...parameters) {
          const isWarning = parameters.length === 2 && parameters[1] === 'StreamBusWarning';
          return original.apply(this, isWarning ? [...parameters, expect.stringMatching(/^SB_/)] : parameters);
        },
    );
  }
}

/** A value without any code is returned itself, so that it keeps its identity. */
function withoutCodes(value: unknown, depth = 2): unknown {
  if (typeof value === 'string') return value.replace(codeOfLine, '');
  if (typeof value !== 'object' || value === null || depth === 0) return value;
  if (Array.isArray(value)) {
    if (value[1] === 'StreamBusWarning') return value.slice(0, 2);
    const items = value.map((item) => withoutCodes(item, depth - 1));
    return items.every((item, index) => Object.is(item, value[index])) ? value : items;
  }
  if (!('stderr' in value) || typeof value.stderr !== 'string') return value;
  const stderr = withoutCodes(value.stderr);
  return stderr === value.stderr ? value : { ...value, stderr };
}
