import { isFull } from '@streambus/runtime/seeds';
import { ignoreKafkajsTimerWarning } from '@streambus-testing/harness';
import { startBroker, type TestBroker } from 'streambus/testing';
import { beforeAll, describe, expect, it } from 'vitest';
import {
  aliasClient,
  type Client,
  type Codec,
  codecs,
  hasKcat,
  kafkajsClient,
  kcatClient,
  makeRecords,
  platformaticClient,
  type TestRecord,
} from '../src/index.ts';

beforeAll(ignoreKafkajsTimerWarning);

const recordCount = isFull() ? 4000 : 400;
const testedCodecs = codecs.filter((codec) => isFull() || codec === 'gzip');
const clients: readonly Client[] = [kafkajsClient, platformaticClient, ...(hasKcat ? [kcatClient] : [])];

let broker: TestBroker;

beforeAll(async () => {
  broker = await startBroker({ storage: 'temp' });
  return () => broker.close();
});

/** A record as this writer could write it: kcat has one header for all, no timestamps, and writes an empty value as none. */
function asWritten(writer: Client, record: TestRecord): TestRecord {
  if (writer.setsTimestamps) return record;
  return { ...record, headers: [['writer', 'kcat']], timestamp: 0 };
}

function withoutTimestamp(record: TestRecord): TestRecord {
  return { ...record, timestamp: 0 };
}

describe.each(testedCodecs)('records compressed by %s', (codec: Codec) => {
  describe.each(clients.filter((client) => client.codecs.includes(codec)))('written by $name', (writer) => {
    const topic = `round-trip-${codec}-${writer.name.replace(/\W/g, '')}`;
    const records = makeRecords(recordCount, codecs.indexOf(codec) * 10 + clients.indexOf(writer));
    const expected = records.map((record) => asWritten(writer, record));

    beforeAll(async () => {
      await writer.write(broker.bootstrap, topic, codec, records);
    });

    it.each([...clients, aliasClient].filter((client) => client.codecs.includes(codec)))(
      'are read back equal and in order by $name',
      async (reader) => {
        const found = await reader.read(broker.bootstrap, topic, recordCount);
        const comparable = writer.setsTimestamps ? found : found.map(withoutTimestamp);
        expect(found).toHaveLength(recordCount);
        // One comparison for all says little when it fails; the first difference says it.
        const different = comparable.findIndex((record, at) => JSON.stringify(record) !== JSON.stringify(expected[at]));
        expect(comparable[different]).toEqual(expected[different]);
      },
    );
  });
});

it.each(testedCodecs)('records that @streambus/kafkajs compresses by %s are read back by kafkajs', async (codec) => {
  const topic = `round-trip-${codec}-alias`;
  const records = makeRecords(recordCount, codecs.indexOf(codec));
  await aliasClient.write(broker.bootstrap, topic, codec, records);
  expect(await kafkajsClient.read(broker.bootstrap, topic, recordCount)).toEqual(records);
});

it.skipIf(!hasKcat)('kcat takes part (needs kcat)', () => {
  expect(clients).toContain(kcatClient);
});
