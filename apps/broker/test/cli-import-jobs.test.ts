import { useBroker } from '@streambus-testing/broker';
import { beforeAll, expect, it } from 'vitest';

const { run } = useBroker();

beforeAll(async () => {
  for (const command of ['queues create mails', 'queues create copy', 'topics create orders']) await run(command);
});

it.each([
  ['mails', 'copy', 0, true],
  ['mails', 'copy --strict', 1, true],
  ['elsewhere', 'copy --strict', 1, true],
  ['mails', 'copy --strict --as-is', 0, false],
  ['mails', 'orders --strict', 0, false],
  ['orders', 'copy --strict', 0, false],
])('an import of %s into %s exits with %i', async (topic, target, expected, isReported) => {
  const line = JSON.stringify({ topic, partition: 0, offset: 0, value: '{}' });
  const { code, stderr } = await run(`produce ${target} --from-json`, `${line}\n`);
  expect([code, stderr.includes('jobs would run again')]).toEqual([expected, isReported]);
});
