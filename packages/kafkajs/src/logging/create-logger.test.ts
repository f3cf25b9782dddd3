import { nodeClock } from '@streambus/runtime/node';
import { afterEach, expect, it, vi } from 'vitest';
import { logLevel } from '../constants/constants.ts';
import { createLogger } from './create-logger.ts';

afterEach(() => void vi.unstubAllEnvs());

it.each([
  ['error', 'error'],
  ['warn', 'warn'],
  ['info', 'info'],
  ['debug', 'log'],
] as const)('writes %s as a JSON line with console.%s', (method, output) => {
  using printed = vi.spyOn(console, output).mockImplementation(() => {});
  const logger = createLogger({ ...nodeClock, wallTimeMs: () => 0 }, logLevel.DEBUG);
  const detached = logger.namespace('Consumer')[method];
  detached('joined', { groupId: 'g' });
  logger[method]('plain');
  const start = `{"level":"${method.toUpperCase()}","timestamp":"1970-01-01T00:00:00.000Z","logger":"kafkajs"`;
  expect(printed.mock.calls).toEqual([
    [`${start},"message":"[Consumer] joined","groupId":"g"}`],
    [`${start},"message":"plain"}`],
  ]);
});

it('applies setLogLevel to every namespace without a level of its own', () => {
  const namespaces: string[] = [];
  const root = createLogger(nodeClock, logLevel.WARN, () => (entry) => namespaces.push(entry.namespace));
  const loggers = [root, root.namespace('follows'), root.namespace('own', logLevel.ERROR)];
  for (const logger of loggers) logger.info('before');
  root.setLogLevel(logLevel.INFO);
  for (const logger of loggers) logger.info('after');
  expect(namespaces).toEqual(['', 'follows']);
});

it.each([
  ['debug', logLevel.DEBUG],
  ['NOTHING', logLevel.NOTHING],
  ['loud', logLevel.WARN],
])('takes the level from KAFKAJS_LOG_LEVEL=%s if that names one', (value, level) => {
  vi.stubEnv('KAFKAJS_LOG_LEVEL', value);
  const creator = vi.fn(() => () => {});
  createLogger(nodeClock, logLevel.WARN, creator);
  expect(creator.mock.calls).toEqual([[level]]);
});
