import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { listedNames, placeChannels } from '../api/channel-places.ts';
import { peerDownReasons, refusalReasons } from '../api/reasons.ts';
import { envelopeCodec } from '../messenger/envelope.ts';
import { splitPrefix, withPrefix } from '../send/carried-message.ts';
import { appendPart } from '../send/queued-message.ts';
import { WriteBatch } from '../send/write-batch.ts';
import { counterBytes, frameKind } from './frame.ts';
import { FrameReader } from './frame-reader.ts';
import { decodeHandshake, encodeContent, encodeHello, encodeRefusal, type Handshake, type Hello } from './hello.ts';

/** The examples of docs/internals/formats/transport.md: what the page says is what goes over the wire. Versions that run in one cluster depend on every byte. */
const page = readFileSync(join(import.meta.dirname, '../../../../docs/internals/formats/transport.md'), 'utf8');

/** The bytes of the page's lines that begin with `part`. */
function example(part: string): Uint8Array {
  const lines = [...page.matchAll(new RegExp(`^${part} +((?:[0-9a-f]{2,} )+)`, 'gm'))];
  return Uint8Array.from(Buffer.from(lines.map(([, hex = '']) => hex.replaceAll(' ', '')).join(''), 'hex'));
}

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const text = (value: string): Uint8Array => new TextEncoder().encode(value);

const hello: Hello = {
  minVersion: 1,
  maxVersion: 1,
  clusterId: 'bank',
  nodeId: 1,
  meantNodeId: 2,
  incarnation: 1_738_147_662_848,
  instance: Uint8Array.of(1, 2, 3, 4, 5, 6, 7, 8),
  features: 0,
  maxMessageBytes: 10 * 1024 * 1024,
  idleTimeoutMs: 5000,
  channelNames: ['a'],
};

it('the capabilities follow the fields that version 0.1.0 reads', () => {
  const bytes = encodeHello({ ...hello, canPause: true });
  expect(hex(bytes.subarray(7))).toBe(`${hex(example('hello').subarray(7))}01`);
  expect(decodeHandshake(bytes)?.handshake).toEqual({ type: 'hello', hello: { ...hello, canPause: true } });
});

it.each<[string, Uint8Array, Handshake]>([
  ['hello', encodeHello(hello), { type: 'hello', hello }],
  [
    'refusal',
    encodeRefusal({ reason: 'wrong-cluster', detail: 'no' }),
    { type: 'refusal', refusal: { reason: 'wrong-cluster', detail: 'no' } },
  ],
  ['question', encodeContent('question', text('who')), { type: 'question', content: text('who') }],
  ['answer', encodeContent('answer', text('me')), { type: 'answer', content: text('me') }],
])('the page has a %s', (name, bytes, handshake) => {
  expect(hex(bytes)).toBe(hex(example(name)));
  expect(decodeHandshake(example(name))).toEqual({ handshake, length: bytes.length });
});

it.each<[string, number, number, (batch: WriteBatch) => void]>([
  ['message', frameKind.message, 3, (batch) => batch.append(text('hi'))],
  [
    'first',
    frameKind.firstChunk,
    0,
    (batch) => {
      batch.uint32(65_537);
      batch.append(text('a'));
    },
  ],
  ['next', frameKind.nextChunk, 0, (batch) => batch.append(text('b'))],
  ['ping', frameKind.ping, 0, (batch) => batch.counter(7)],
  ['pong', frameKind.pong, 0, (batch) => batch.counter(7)],
  ['acknowledge', frameKind.acknowledge, 0, (batch) => batch.counter(65_541)],
  ['goodbye', frameKind.goodbye, 0, (batch) => batch.append(Uint8Array.of(peerDownReasons.indexOf('removed') + 1))],
])('the page has the frame %s', (name, kind, channel, write) => {
  const payload = new WriteBatch();
  write(payload);
  const batch = new WriteBatch();
  batch.header(kind, channel, payload.bytes);
  write(batch);
  expect(hex(Buffer.concat(batch.take()))).toBe(hex(example(name)));
});

it('the page has a message of a channel beyond those that a hello lists', () => {
  const channels = Array.from(
    { length: 65 },
    (_, at) => ({ name: at === 64 ? 'z' : `c${at}`, priority: 'normal' }) as const,
  );
  expect(listedNames(channels).slice(60)).toEqual(['c60', '*urgent', '*normal', '*bulk']);
  const { number, prefix = new Uint8Array() } = placeChannels(channels)[64] ?? { number: 0 };
  const message = withPrefix(prefix, text('hi'));
  const batch = new WriteBatch();
  batch.header(frameKind.message, number, message.length);
  appendPart(batch, message, 0, message.length);
  expect(hex(Buffer.concat(batch.take()))).toBe(hex(example('carried')));
  expect(splitPrefix(example('carried').subarray(5))).toEqual({ name: 'z', message: text('hi') });
});

it('the frames of the format page are read as documented', () => {
  const heard: unknown[] = [];
  const reader = new FrameReader(
    {
      onMessage: (channel, bytes) => heard.push([channel, hex(bytes)]),
      onPing: (token) => heard.push(['ping', token]),
      onPong: (token) => heard.push(['pong', token]),
      onAcknowledge: (bytes) => heard.push(['acknowledge', bytes]),
      onGoodbye: (code) => heard.push(['goodbye', code]),
      onPause: (name, isPaused) => heard.push(['pause', name, isPaused]),
    },
    { canPause: true, channelCount: 4, maxMessageBytes: 100_000 },
  );
  for (const name of ['message', 'first', 'next', 'ping', 'pong', 'acknowledge', 'goodbye', 'pause', 'resume'])
    reader.read(example(name));
  expect(heard).toEqual([
    [3, hex(text('hi'))],
    ['ping', 7],
    ['pong', 7],
    ['acknowledge', 65_541],
    ['goodbye', 6],
    ['pause', 'a', true],
    ['pause', 'a', false],
  ]);
  expect(example('ping')).toHaveLength(5 + counterBytes);
});

it.each([
  ['request', 'hi'],
  ['response', 'ok'],
  ['cancel', ''],
  ['failure', ''],
] as const)('the %s of a messenger', (kind, body) => {
  const envelope = { kind, id: 7, chunks: [text(body)] };
  expect(hex(envelopeCodec.encode(envelope))).toBe(hex(example(kind)));
  expect(envelopeCodec.decode(example(kind))).toEqual(envelope);
});

it('the page has the codes of all reasons', () => {
  for (const [index, reason] of refusalReasons.entries()) {
    expect(page).toMatch(new RegExp(`^\\| ${index + 1} +\\| \`${reason}\``, 'm'));
  }
  for (const reason of ['replaced', 'removed', 'protocol', 'local-stop'] as const) {
    expect(page).toMatch(new RegExp(`^\\| ${peerDownReasons.indexOf(reason) + 1} +\\| \`${reason}\``, 'm'));
  }
});
