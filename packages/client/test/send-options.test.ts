import { apis, decodeRecords, errorCodes } from '@streambus/kafka';
import { expect, it, onTestFinished, vi } from 'vitest';
import { connect, type OutgoingRecord, topic } from '../src/index.ts';
import { topicId } from './support/fake-cluster.ts';
import { startFake } from './support/start-fake.ts';

type Fake = Awaited<ReturnType<typeof startFake>>;

/** Collects the headers of the records that the broker receives. */
function watchHeaders({ broker }: Fake): string[][] {
  const seen: string[][] = [];
  broker.override(apis.produce, ({ topicData }) => {
    for (const { headers } of decodeRecords(topicData[0]?.partitionData[0]?.records ?? new Uint8Array()))
      seen.push(headers.map(({ key, value }) => `${key}=${value}`));
    return undefined;
  });
  return seen;
}

/** @param value - undefined for a cluster that does not know the setting */
function reportDelaySetting({ broker }: Fake, value: string | undefined, errorCode = 0): void {
  const config = { name: 'streambus.delay.enable', readOnly: false, isSensitive: false, synonyms: [] };
  const configs = value === undefined ? [] : [{ ...config, value, configSource: 1, documentation: null }];
  broker.override(apis.describeConfigs, () => ({
    throttleTimeMs: 0,
    results: [{ errorCode, errorMessage: null, resourceType: 2, resourceName: 'orders', configs }],
  }));
}

function watchWarnings(): () => unknown[] {
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => spy.mockRestore());
  return () => spy.mock.calls.map(([warning]) => warning);
}

it.each<[string, OutgoingRecord['headers'], string[]]>([
  ['a Map', new Map([['a', '1']]), ['a=1']],
  ['Headers', new Headers({ a: '1' }), ['a=1']],
  ['an object with undefined', { a: undefined, b: '2' }, ['b=2']],
  ['pairs with undefined', [['a', undefined]], []],
  ['a repeated name with null', { a: ['1', null, undefined, ''] }, ['a=1', 'a=null', 'a=']],
])('sends headers that are %s', async (_name, headers, expected) => {
  const fake = await startFake();
  const seen = watchHeaders(fake);
  await fake.clock.until(fake.cluster.send('orders', { value: 'x', headers }));
  expect(seen).toEqual([expected]);
});

it.each([
  [{ headers: 'a=1' }, 'headers is "a=1"'],
  [{ headers: ['a', '1'] }, 'headers has the entry "a"'],
  [{ headers: { attempt: 1 } }, 'the header attempt is of type number'],
  [{ delayMs: -1 }, 'delayMs is -1'],
  [{ delayMs: Number.NaN }, 'delayMs is NaN'],
  [{ delayMs: '5' }, 'delayMs is "5"'],
  [{ deduplicate: '' }, 'id of deduplicate is ""'],
  [{ deduplicate: { windowMs: 5 } }, 'id of deduplicate is missing'],
  [{ deduplicate: { id: 'a', windowMs: 0 } }, 'windowMs of deduplicate is 0'],
])('refuses the record %j without a request', async (fields, message) => {
  const { cluster, broker } = await startFake();
  await expect(cluster.send('orders', { value: 'x', ...fields } as OutgoingRecord)).rejects.toMatchObject({
    code: 'CLIENT_INVALID',
    message: expect.stringContaining(message),
  });
  expect(broker.requests).toEqual([]);
});

it('sends a delay and a deduplication id as headers, in call order, and reads the setting once', async () => {
  const fake = await startFake();
  const { clock, cluster, broker } = fake;
  const seen = watchHeaders(fake);
  reportDelaySetting(fake, 'true');
  await clock.until(
    Promise.all([
      cluster.send('orders', { value: '0', delayMs: 1500.5 }),
      cluster.send('orders', { value: '1' }),
      cluster.send(topic('orders'), { value: '2', deduplicate: { id: 'a', windowMs: 10 } }),
    ]),
  );
  await clock.until(cluster.send('orders', { value: '3', deduplicate: 'b' }));
  expect(seen).toEqual([
    ['streambus.delay-ms=1501'],
    [],
    ['streambus.deduplicate=a', 'streambus.deduplicate-ms=10'],
    ['streambus.deduplicate=b'],
  ]);
  expect(broker.requests.filter(({ api }) => api === apis.describeConfigs.name)).toHaveLength(1);
});

it.each([
  ['false', 0, 'CLIENT_INVALID', 'the topic orders would ignore delayMs; set streambus.delay.enable=true'],
  [undefined, 0, 'CLIENT_INVALID', 'the topic orders would ignore delayMs; only StreamBus'],
  [undefined, errorCodes.TOPIC_AUTHORIZATION_FAILED, 'CLIENT_DENIED', 'no DescribeConfigs permission'],
])('refuses a delay if the setting is %s with error code %i', async (value, errorCode, code, message) => {
  const fake = await startFake();
  reportDelaySetting(fake, value, errorCode);
  const delayed = fake.cluster.send('orders', { value: 'late', delayMs: 1000 });
  const plain = fake.cluster.send('orders', { value: 'now', delayMs: 0 });
  expect(await fake.clock.until(Promise.allSettled([delayed, plain]))).toMatchObject([
    { reason: { code, message: expect.stringContaining(message), outcome: 'rejected' } },
    { status: 'fulfilled' },
  ]);
  expect(fake.broker.partitions[0]).toEqual(['now']);
});

it('notices that a topic no longer delays records', async () => {
  const fake = await startFake();
  const send = () => fake.clock.until(fake.cluster.send('orders', { value: 'x', delayMs: 1000 }));
  reportDelaySetting(fake, 'true');
  await send();
  reportDelaySetting(fake, 'false');
  await fake.clock.advance(30_000);
  await expect(send()).rejects.toThrow('would ignore delayMs');
});

it.each([
  ['false', 'rejected', ['before', 'after']],
  ['true', 'fulfilled', ['before', 'late', 'after']],
])('checks a delay again when the topic is recreated with the setting %s', async (value, status, written) => {
  const fake = await startFake();
  const { clock, cluster, broker } = fake;
  reportDelaySetting(fake, 'true');
  await clock.until(cluster.send('orders', { value: 'old', delayMs: 1000 }));
  broker.recreateTopic();
  reportDelaySetting(fake, value);
  const records = [{ value: 'before' }, { value: 'late', delayMs: 1000 }, { value: 'after' }];
  const results = await clock.until(Promise.allSettled(records.map((record) => cluster.send('orders', record))));
  expect(results.map((result) => result.status)).toEqual(['fulfilled', status, 'fulfilled']);
  expect(broker.partitions[0]).toEqual(written);
});

it.each([0, 1000])('lets the caller reuse the bytes of a waiting record with delayMs %i', async (delayMs) => {
  const fake = await startFake();
  const seen = watchHeaders(fake);
  reportDelaySetting(fake, 'true');
  const bytes = Buffer.alloc(1);
  const sends = ['a', 'b'].map((text) =>
    fake.cluster.send('orders', { value: bytes.fill(text), headers: { copy: bytes }, delayMs }),
  );
  await fake.clock.until(Promise.all(sends));
  expect(fake.broker.partitions[0]).toEqual(['a', 'b']);
  expect(seen.map(([first]) => first)).toEqual(['copy=a', 'copy=b']);
});

it.each(['metadata', 'its batch', 'a codec'])('withdraws an aborted record that waits for %s', async (stage) => {
  const { clock, broker, cluster, send } = await startFake();
  if (stage === 'its batch') await clock.until(send(0, 1));
  const hanging = topic('orders', { value: { encode: () => new Promise<string>(() => {}), decode: String } });
  const abort = new AbortController();
  const options = { signal: abort.signal };
  const results = Promise.allSettled([
    cluster.send('orders', { value: 'before' }),
    stage === 'a codec'
      ? cluster.send(hanging, { value: 'aborted' }, options)
      : cluster.send('orders', { value: 'aborted' }, options),
    cluster.send('orders', { value: 'after' }),
  ]);
  abort.abort('too late');
  const [before, aborted, after] = await clock.until(results);
  expect(aborted).toMatchObject({ reason: { code: 'CLIENT_ABORTED', outcome: 'rejected', cause: 'too late' } });
  const first = stage === 'its batch' ? 1 : 0;
  expect([before, after]).toMatchObject([{ value: { offset: first } }, { value: { offset: first + 1 } }]);
  expect(broker.partitions[0]?.slice(first)).toEqual(['before', 'after']);
});

it('sends nothing for a batch whose records were all aborted, and continues afterwards', async () => {
  const { clock, broker, cluster, send } = await startFake();
  await clock.until(send(0, 1));
  const abort = new AbortController();
  const aborted = Array.from({ length: 20 }, () => cluster.send('orders', { value: 'x' }, { signal: abort.signal }));
  abort.abort();
  await clock.until(Promise.allSettled(aborted));
  await clock.advance(1);
  await clock.until(send(1, 2));
  await clock.until(cluster.close());
  expect(broker.partitions[0]).toEqual(['0', '1']);
});

it.each(['is in flight', 'lost its response'])('reports an aborted record that %s as unknown', async (state) => {
  const { clock, broker, cluster, send } = await startFake();
  await clock.until(send(0, 1));
  if (state === 'is in flight') broker.hang();
  else broker.override(apis.produce, () => 'drop');
  const abort = new AbortController();
  const sent = cluster.send('orders', { value: 'x' }, { signal: abort.signal });
  await clock.advance(20);
  abort.abort();
  await expect(sent).rejects.toMatchObject({ code: 'CLIENT_ABORTED', outcome: 'unknown' });
});

it('sendAll takes no more records after its signal is aborted', async () => {
  const { clock, broker, cluster } = await startFake();
  const abort = new AbortController();
  function* records() {
    yield { value: 'first' };
    abort.abort();
    for (;;) yield { value: 'later' };
  }
  await expect(clock.until(cluster.sendAll('orders', records(), { signal: abort.signal }))).rejects.toMatchObject({
    code: 'CLIENT_ABORTED',
    outcome: 'unknown',
  });
  await clock.until(cluster.close());
  expect(broker.partitions[0]).toEqual(['first']);
});

it.each([true, undefined, false])(
  'asks brokers to create topics unless autoCreateTopics is false: %s',
  async (value) => {
    const { clock, broker, send } = await startFake({ autoCreateTopics: value });
    const asked = new Set<boolean>();
    broker.override(apis.metadata, ({ allowAutoTopicCreation }) => void asked.add(allowAutoTopicCreation));
    await clock.until(send(0, 1));
    expect([...asked]).toEqual([value !== false]);
  },
);

it('sendAll takes an array that is larger than the buffer, in order, also with promises in it', async () => {
  const { clock, broker, cluster, values } = await startFake({ maxBufferedBytes: 4000 });
  const records = values(0, 100).map((value, at) => (at % 7 === 0 ? Promise.resolve({ value }) : { value }));
  expect(await clock.until(cluster.sendAll('orders', records as OutgoingRecord[]))).toBe(100);
  expect(broker.partitions[0]).toEqual(values(0, 100));
});

it('keeps requests within maxRequestBytes', async () => {
  const { clock, broker, cluster } = await startFake({ maxRequestBytes: 2000 }, 4);
  const sizes: number[] = [];
  broker.override(apis.produce, ({ topicData }) => {
    sizes.push(topicData[0]?.partitionData.reduce((sum, { records }) => sum + (records?.length ?? 0), 0) ?? 0);
    return undefined;
  });
  const records = Array.from({ length: 40 }, (_, at) => ({ value: 'x'.repeat(300), partition: at % 4 }));
  expect(await clock.until(cluster.sendAll('orders', records))).toBe(40);
  expect(Math.max(...sizes)).toBeLessThanOrEqual(2000);
});

it('ping resolves while a broker responds, and rejects in time when it hangs', async () => {
  const { clock, broker, cluster } = await startFake();
  await clock.until(cluster.ping());
  broker.hang();
  const before = clock.monotonicMs();
  await expect(clock.until(cluster.ping({ timeoutMs: 700 }))).rejects.toMatchObject({ code: 'CLIENT_TIMEOUT' });
  expect(clock.monotonicMs() - before).toBe(700);
});

it('ping says why no broker responds', async () => {
  const { clock, broker, cluster } = await startFake();
  await broker.close();
  await expect(clock.until(cluster.ping())).rejects.toThrow('nothing listens on the port');
});

it('refuses a delay among the options of a call', async () => {
  const { cluster } = await startFake();
  const options = { delayMs: 60_000 } as object;
  await expect(cluster.send('orders', { value: 'x' }, options)).rejects.toThrow('send has no option delayMs');
  await expect(cluster.sendAll('orders', [], options)).rejects.toThrow('sendAll has no option delayMs');
});

it('warns once of each unknown option, and takes undefined for the default', async () => {
  const warnings = watchWarnings();
  const { clock, cluster } = await startFake({ linger: 5, other: undefined, timeoutMs: undefined } as object);
  const send = () => cluster.send('orders', { value: 'x', delay: 5 } as OutgoingRecord, { acks: 1 } as object);
  await clock.until(Promise.all([send(), send()]));
  expect(warnings()).toEqual([
    expect.stringContaining('connect has no option linger'),
    expect.stringContaining('send has no option acks'),
    expect.stringContaining('a record has no field delay'),
  ]);
});

it.each([
  [{ ssl: true }, 'connect has no option ssl; its name is tls'],
  [{ keepAliveMs: 5 }, 'keepAliveMs of connect is 5'],
  [{ autoCreateTopics: 'no' }, 'autoCreateTopics of connect is "no"'],
  [{ logger: {} }, 'logger of connect is'],
  [{ openTelemetry: true }, 'openTelemetry of connect is true'],
  [{ clientId: Object.create(null) }, 'clientId of connect is an object'],
])('refuses the options %j', (options, message) => {
  expect(() => connect('localhost:9092', options as object)).toThrow(message);
});

it('refuses an invalid option of a transaction', async () => {
  const { cluster } = await startFake();
  const refused = cluster.transaction('shop', async () => {}, { timeoutMs: -1 });
  await expect(refused).rejects.toThrow('timeoutMs of transaction is -1');
});

it('names the version of Node if that is too old', () => {
  using _spy = vi.spyOn(process, 'versions', 'get').mockReturnValue({ ...process.versions, node: '20.19.0' });
  expect(() => connect('localhost:9092')).toThrow('needs Node 22 or later; this is 20.19.0');
});

it('rejects sendAll although its source yields no further record', async () => {
  const { clock, cluster } = await startFake();
  async function* events(): AsyncGenerator<OutgoingRecord> {
    yield { value: 'a' };
    await new Promise(() => {});
  }
  await expect(clock.until(cluster.sendAll('missing', events()))).rejects.toMatchObject({
    code: 'CLIENT_TOPIC_MISSING',
  });
});

it('does not know the outcome of records that are refused after an attempt without a response', async () => {
  const { clock, broker, cluster } = await startFake();
  let attempts = 0;
  const partitionResponses = [{ index: 0, errorCode: errorCodes.MESSAGE_TOO_LARGE, baseOffset: -1 }];
  broker.override(apis.produce, () =>
    ++attempts === 1 ? 'drop' : { throttleTimeMs: 0, responses: [{ name: 'orders', topicId, partitionResponses }] },
  );
  const sends = ['a', 'b'].map((value) => cluster.send('orders', { value }));
  const unknown = { reason: { code: 'CLIENT_TOO_LARGE', outcome: 'unknown' } };
  expect(await clock.until(Promise.allSettled(sends))).toMatchObject([unknown, unknown]);
});

it('closes the source of sendAll when a record fails while the buffer is full', async () => {
  const { clock, broker, cluster } = await startFake({ maxBufferedBytes: 100_000, maxBatchBytes: 2000 });
  await clock.until(cluster.send('orders', { value: 'a' }));
  const partitionResponses = [{ index: 0, errorCode: errorCodes.TOPIC_AUTHORIZATION_FAILED, baseOffset: -1 }];
  broker.override(apis.produce, () => ({
    throttleTimeMs: 0,
    responses: [{ name: 'orders', topicId, partitionResponses }],
  }));
  // Other records keep the buffer full.
  void cluster.send('missing', { value: 'x'.repeat(45_000) }).catch(() => {});
  let isClosed = false;
  async function* rows(): AsyncGenerator<OutgoingRecord> {
    try {
      for (const length of [1500, 1500, 10_000, 1]) yield { value: 'x'.repeat(length) };
    } finally {
      isClosed = true;
    }
  }
  await expect(clock.until(cluster.sendAll('orders', rows()))).rejects.toMatchObject({ code: 'CLIENT_DENIED' });
  expect(isClosed).toBe(true);
});

it('lets the caller reuse the bytes and headers of a record that waits for the codec of its key', async () => {
  const fake = await startFake();
  const seen = watchHeaders(fake);
  const orders = topic('orders', { key: { encode: async () => 'key', decode: String } });
  const [value, headers] = [Buffer.alloc(1), { copy: '' }];
  const sends = ['a', 'b'].map((text) => {
    headers.copy = text;
    return fake.cluster.send(orders, { key: text, value: value.fill(text), headers });
  });
  await fake.clock.until(Promise.all(sends));
  expect(fake.broker.partitions[0]).toEqual(['a', 'b']);
  expect(seen).toEqual([['copy=a'], ['copy=b']]);
});

const sourceError = new Error('the file is corrupt');

function* brokenRows(): Generator<OutgoingRecord> {
  yield { value: 'a' };
  throw sourceError;
}

async function* brokenStream(): AsyncGenerator<OutgoingRecord> {
  yield* brokenRows();
}

it.each([
  ['an iterator', brokenRows],
  ['an async iterator', brokenStream],
  ['an array', () => [{ value: 'a' }, Promise.reject(sourceError) as never]],
])('sendAll waits for the records that it has taken when %s throws', async (_name, source) => {
  const { clock, broker, cluster } = await startFake();
  const failed = cluster
    .sendAll('orders', source())
    .catch((error) => ({ error, written: broker.partitions[0]?.join() }));
  expect(await clock.until(failed)).toEqual({ error: sourceError, written: 'a' });
});

it('sendAll reports the failure of an earlier record rather than the error of its source', async () => {
  const { clock, cluster } = await startFake();
  await expect(clock.until(cluster.sendAll('missing', brokenRows()))).rejects.toMatchObject({
    code: 'CLIENT_TOPIC_MISSING',
  });
});

it.each([
  { before: [], outcome: 'rejected' },
  { before: [{ value: 'a' }], outcome: 'unknown' },
])('a failed sendAll has the outcome $outcome after $before.length written records', async ({ before, outcome }) => {
  const { clock, cluster } = await startFake();
  const sending = cluster.sendAll('orders', [...before, { value: 'b', partition: -1 }]);
  await expect(clock.until(sending)).rejects.toMatchObject({ code: 'CLIENT_INVALID', outcome });
});

it('closes an idle source of sendAll when its signal is aborted', async () => {
  const { clock, cluster } = await startFake();
  const [abort, asked] = [new AbortController(), Promise.withResolvers<void>()];
  let closes = 0;
  const source: AsyncIterable<OutgoingRecord> = {
    [Symbol.asyncIterator]: () => ({
      next: () => new Promise(() => asked.resolve()),
      return: async () => ({ done: true, value: closes++ }),
    }),
  };
  const sending = cluster.sendAll('orders', source, { signal: abort.signal });
  await clock.until(asked.promise);
  abort.abort();
  await expect(sending).rejects.toMatchObject({ code: 'CLIENT_ABORTED' });
  await clock.until(cluster.close());
  expect(closes).toBe(1);
});
