import { isFull } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { runAsProgram, runReadmeExample } from '../../../scripts/readme-example.ts';

const examples = [
  ['', '0 order 12 was paid'],
  ['Many logs, one sync', 'durable in 2 logs'],
] as const;

it.each(isFull() ? examples : examples.slice(0, 1))('the example under “%s” of README.md prints: %s', (heading, line) =>
  runReadmeExample(import.meta.url, async (file) => expect(await runAsProgram(file)).toEqual([line]), heading),
);
