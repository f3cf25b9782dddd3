import { expect, it } from 'vitest';
import { runAsProgram, runReadmeExample } from '../../../scripts/readme-example.ts';
import { isExhaustive } from './support/extent.ts';

const examples = [
  ['', '0 order 12 was paid'],
  ['Many logs, one sync', 'durable in 2 logs'],
] as const;

it.each(isExhaustive ? examples : examples.slice(0, 1))(
  'the example under “%s” of README.md prints: %s',
  (heading, line) =>
    runReadmeExample(import.meta.url, async (file) => expect(await runAsProgram(file)).toEqual([line]), heading),
);
