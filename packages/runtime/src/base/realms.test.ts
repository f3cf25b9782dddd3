import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { isDate, isError, isPromise, isUint8Array } from './realms.ts';

const checks = [
  { check: isUint8Array, code: 'new Uint8Array(1)' },
  { check: isError, code: 'new TypeError()' },
  { check: isDate, code: 'new Date(0)' },
  { check: isPromise, code: 'Promise.resolve()' },
];
const others = ['null', 'undefined', '"text"', '({})', '[]', 'new ArrayBuffer(1)', 'new Int8Array(1)'];

it.each(checks)('$code of another realm is recognized, and nothing else', ({ check, code }) => {
  const all = [...checks.map((one) => one.code), ...others];
  expect(all.filter((each) => check(runInNewContext(each)))).toEqual([code]);
});
