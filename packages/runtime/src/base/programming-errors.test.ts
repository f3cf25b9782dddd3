import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { expectProgrammingErrors } from '../testing/expected-errors.ts';
import { assert } from './assert.ts';
import {
  inputError,
  isProgrammingError,
  reportIfProgrammingError,
  rethrowProgrammingError,
} from './programming-errors.ts';

function thrownBy(action: () => unknown): unknown {
  try {
    action();
  } catch (thrown) {
    return thrown;
  }
  throw new Error('nothing was thrown');
}

describe('programming errors', () => {
  it.each<[string, () => unknown]>([
    ['a failed assertion', () => assert(false, 'broken')],
    ['a missing method', () => (({}) as { read(): void }).read()],
    ['an access beyond a buffer', () => new DataView(new ArrayBuffer(1)).getInt32(0)],
    ['a wrong argument for Node', () => Buffer.from(undefined as never)],
    ['an unknown name in another context', () => runInNewContext('missing')],
  ])('include %s', (_name, action) => {
    expect(isProgrammingError(thrownBy(action))).toBe(true);
  });

  it.each<[string, unknown]>([
    ['an invalid URL', thrownBy(() => new URL('no url'))],
    ['invalid UTF-8', thrownBy(() => new TextDecoder('utf-8', { fatal: true }).decode(Uint8Array.of(0xff)))],
    ['invalid JSON', thrownBy(() => JSON.parse('{'))],
    ['a failed fetch', new TypeError('fetch failed', { cause: new Error('refused') })],
    ['an error of input', inputError(new RangeError('count is -1'))],
    ['a plain error', new Error('refused')],
    ['an object with the name of one', { name: 'TypeError' }],
    ['undefined', undefined],
  ])('do not include %s', (_name, thrown) => {
    expect(reportIfProgrammingError(thrown)).toBe(false);
    expect(() => rethrowProgrammingError(thrown)).not.toThrow();
  });

  it('are thrown unchanged and reported once on their way through several catches', () => {
    using reported = expectProgrammingErrors();
    const bug = new TypeError('bug');
    expect(thrownBy(() => rethrowProgrammingError(bug))).toBe(bug);
    expect(reportIfProgrammingError(bug)).toBe(true);
    expect(reported.errors).toEqual([bug]);
  });
});
