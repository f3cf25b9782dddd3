import { createCompression } from '@streambus/kafka';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { createTopic, fresh, produce, useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';

const logger = createRecordingLogger();
const test = useBroker({ logger });

function warningsOf(topic: string) {
  return logger.lines.filter(({ level, fields }) => level === 'warn' && fields['topic'] === topic);
}

it.each(['none', 'gzip'] as const)(
  'warns once of delay headers that a topic ignores (compression: %s)',
  async (type) => {
    const topic = fresh('plain');
    await createTopic(test.client, topic);
    const options = { codec: await createCompression().load(type) };
    await produce(
      test.client,
      { topic },
      [{ value: 'streambus.delay-ms', headers: [{ key: 'trace', value: '1' }] }],
      options,
    );
    expect(warningsOf(topic)).toEqual([]);
    const delayed = { value: 'a', headers: [{ key: 'streambus.delay-ms', value: '1000' }] };
    for (let count = 0; count < 2; count++)
      expect(await produce(test.client, { topic }, [{ value: 'b' }, delayed], options)).toMatchObject({ errorCode: 0 });
    expect(warningsOf(topic)).toMatchObject([{ message: expect.stringContaining('streambus.delay.enable=true') }]);
  },
);

it('warns of a due time in seconds', async () => {
  await createTopic(test.client, 'seconds', 1, { 'streambus.delay.enable': 'true' });
  await produce(test.client, { topic: 'seconds' }, [
    { headers: [{ key: 'streambus.deliver-at', value: '1900000000' }] },
  ]);
  expect(warningsOf('seconds')).toMatchObject([{ fields: { reason: expect.stringContaining('looks like seconds') } }]);
});
