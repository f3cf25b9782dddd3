import { describe } from 'vitest';
import { isLong } from '../src/public-tests.ts';
import { checkEachRelease } from './check-each-release.ts';

const stride = 25;
const offset = Number(process.env['TEST_SEED'] ?? 1) % stride;

describe(`every ${stride}th file from ${offset}`, () =>
  checkEachRelease((file, index) => !isLong(file) && index % stride === offset));
