import { expect, it } from 'vitest';
import { type Codec, text, topic } from '../../src/index.ts';
import { unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();

type Result = IteratorResult<{ readonly offset: number }>;
const open = <Item>(items: AsyncIterable<Item>) => items[Symbol.asyncIterator]() as Required<AsyncIterator<Item>>;

/** The offsets, or `done`, in the order in which the calls resolve. */
async function outcomes(calls: readonly Promise<Result>[]): Promise<string[]> {
  const seen: string[] = [];
  const note = ({ done, value }: Result, call: number) => seen.push(`${call}: ${done ? 'done' : value.offset}`);
  await Promise.all(calls.map((result, call) => result.then((each) => note(each, call))));
  return seen;
}

async function* generate(count: number): AsyncGenerator<{ offset: number }> {
  for (let offset = 0; offset < count; offset++) yield { offset };
}

const asyncText: Codec<string> = { ...text, decode: async (bytes, context) => text.decode(bytes, context) };

it.each([
  ['next next next next next', text],
  ['next next next next next', asyncText],
  ['next next return next return', asyncText],
  ['return next', text],
])('resolves the overlapping calls "%s" like a generator', async (calls, value) => {
  const { name, cluster } = await real.filled(3);
  const call = (iterator: Required<AsyncIterator<{ offset: number }>>) =>
    outcomes(calls.split(' ').map((method) => iterator[method as 'next' | 'return']()));
  const records = cluster.read(topic(name, { value }), { until: 'end' });
  expect(await call(open(records))).toEqual(await call(open(generate(3))));
});

it('rejects one of several overlapping calls, and ends the others', async () => {
  const iterator = open(real.connect().read(await real.topic(), { partitions: [0], from: { 0: 9 } }));
  expect(await Promise.allSettled([iterator.next(), iterator.next()])).toMatchObject([
    { reason: { code: 'CLIENT_RECORDS_MISSING' } },
    { value: { done: true } },
  ]);
});

it('commits all but the last record of overlapping calls in a group', async () => {
  const [{ name, cluster }, group] = [await real.filled(4), unique('g')];
  const iterator = open(cluster.read(topic(name, { value: asyncText }), { group }));
  expect(await outcomes([iterator.next(), iterator.next(), iterator.next()])).toEqual(['0: 0', '1: 1', '2: 2']);
  await iterator.return();
  expect(await real.committed(group, name)).toEqual({ 0: 2 });
});

it.each([{}, { group: unique('g') }])(
  'ends the calls that wait for new records at return, with %j',
  async (options) => {
    const { name, cluster } = await real.filled(1);
    const iterator = open(cluster.read(name, options));
    await iterator.next();
    const calls = [iterator.next(), iterator.next(), iterator.return(), iterator.return(), iterator.next()];
    expect(await outcomes(calls)).toEqual(calls.map((_, call) => `${call}: done`));
  },
);

it('leaves a record that is being decoded at return to the next member', async () => {
  const [{ name, cluster }, group] = [await real.filled(1), unique('g')];
  const [began, decoded] = [Promise.withResolvers<void>(), Promise.withResolvers<string>()];
  const decode = (): Promise<string> => {
    began.resolve();
    return decoded.promise;
  };
  const iterator = open(cluster.read(topic(name, { value: { ...text, decode } }), { group }));
  const first = iterator.next();
  await began.promise;
  const ended = iterator.return('result');
  decoded.resolve('coffee');
  expect(await Promise.all([first, ended])).toEqual([{ done: true }, { done: true, value: 'result' }]);
  expect((await real.committed(group, name))[0] ?? 0).toBe(0);
});

it('waits in close if the first record is accessed after the loop has ended', async () => {
  const { name, cluster } = await real.filled(1);
  const iterator = open(cluster.read(name, { group: unique('g') }));
  const first = await iterator.next();
  await iterator.return();
  const sent: unknown[] = [];
  void cluster.send(name, { value: first.value.value }).then((record) => sent.push(record));
  await cluster.close();
  expect(sent).toHaveLength(1);
});
