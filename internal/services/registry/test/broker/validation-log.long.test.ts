import { createRecordingLogger } from '@streambus/runtime/testing';
import { createTopic, fresh, produce, useBroker } from '@streambus-testing/broker';
import { expect, it, vi } from 'vitest';

const logger = createRecordingLogger();
const test = useBroker({ logger });

const linesAbout = (topic: string, text: string) =>
  logger.lines.filter(({ fields, message }) => fields['topic'] === topic && message.includes(text));

it('logs why a batch is rejected, but not for each batch of a client', async () => {
  const topic = fresh('checked');
  await createTopic(test.client, topic, 1, { 'confluent.value.schema.validation': 'true' });
  for (let count = 0; count < 3; count++) await produce(test.client, { topic }, [{ value: 'text' }]);
  expect(linesAbout(topic, 'rejected')).toMatchObject([
    { fields: { reason: 'record 0: the value does not begin with the id of a schema' } },
  ]);
});

it('warns in the log and in commands if content validation applies to neither keys nor values', async () => {
  const topic = fresh('idle');
  const content = ['--config', 'streambus.schema.validation.content=true'];
  const warned = { code: 0, stderr: expect.stringContaining(`checks nothing in ${topic}`) };
  expect(await test.run(['topics', 'create', topic, ...content, '--strict'])).toMatchObject({ code: 2 });
  expect(await test.run(['topics', 'create', topic, ...content])).toMatchObject(warned);
  await vi.waitFor(() => expect(linesAbout(topic, 'checks nothing')).toHaveLength(1), { timeout: 20_000 });

  const alter = (...args: string[]) => test.run(['topics', 'alter', topic, ...args]);
  expect(await alter('--config', 'confluent.key.schema.validation=true')).toMatchObject({ code: 0, stderr: '' });
  expect(await alter('--unset', 'confluent.key.schema.validation')).toMatchObject(warned);
});
