import { silentLogger } from '@streambus/runtime';
import { expect, it } from 'vitest';
import { createLogLevels, loggerNames } from './log-levels.ts';

const { requests, raft } = loggerNames;

function setUp(initial: Parameters<typeof createLogLevels>[0]) {
  const lines: string[] = [];
  const target = { ...silentLogger, info: (_: object, message: string) => void lines.push(message) };
  const levels = createLogLevels(initial);
  return { levels, lines, target: { ...target, child: () => target } };
}

it('a logger has the level of the root until it gets its own, and again when that is taken away', () => {
  const { levels, lines, target } = setUp('warn');
  const logger = levels.filter(requests, target);
  logger.info({}, 'root at WARN');
  levels.set(requests, 'TRACE');
  logger.info({}, 'own level TRACE');
  levels.setRoot('INFO');
  levels.set(requests, 'ERROR');
  logger.info({}, 'own level ERROR');
  levels.set(requests, undefined);
  logger.info({}, 'root at INFO');
  expect(lines).toEqual(['own level TRACE', 'root at INFO']);
  expect(levels.all.get(requests)).toBe('INFO');
});

it('a change concerns children that were made before, and no other logger', () => {
  const { levels, lines, target } = setUp('info');
  const child = levels.filter(requests, target).child({ api: 'Fetch' });
  const other = levels.filter(raft, target);
  levels.set(requests, 'FATAL');
  child.info({}, 'child');
  other.info({}, 'other');
  expect(lines).toEqual(['other']);
});
