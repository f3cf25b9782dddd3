// Node saves its compile cache only at the exit. Until then, each other worker would strip and compile the same sources again.
import { flushCompileCache } from 'node:module';
import { afterAll, beforeAll } from 'vitest';

beforeAll(() => flushCompileCache());
afterAll(() => flushCompileCache());
