import { deepStrictEqual } from 'node:assert';
import {
  type CodecErrorCode,
  createMetadataLogStateMachine,
  decodeMetadataState,
  encodeMetadataState,
  encodeMetadataStatePieces,
  hashMetadataState,
} from '@streambus/codec';
import {
  applyCommand,
  contentOf,
  createMetadataStateMachine,
  emptyState,
  latestMetadataLevel,
  type MetadataContent,
  type MetadataState,
  metadataFeature,
  type Partition,
  stateFromContent,
  type Topic,
} from '@streambus/metadata';
import { randomCommand } from '@streambus/metadata/testing';
import { firstSeed as seed } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { codeOf } from './code-of.ts';
import { fullState, rule } from './every-field.ts';
import { comparable } from './variants.ts';

function restored(pieces: Iterable<Uint8Array>, machine = createMetadataStateMachine()): MetadataState {
  const before = machine.state;
  const restore = createMetadataLogStateMachine(machine).beginRestore();
  for (const piece of pieces) restore.add(piece);
  expect(machine.state).toBe(before);
  restore.finish();
  return machine.state;
}

const unhex = (text: string): Uint8Array => Buffer.from(text.replaceAll(' ', ''), 'hex');
const stateWith = (fields: Partial<MetadataContent>) => stateFromContent({ ...contentOf(fullState()), ...fields });
const firstTopic = () => fullState().topics.get('a') as Topic;

/** Reads bytes through one buffer, as from a file. */
function* through(buffer: Uint8Array, bytes: Uint8Array): Generator<Uint8Array> {
  for (let from = 0; from < bytes.length; from += buffer.length) {
    const piece = bytes.subarray(from, from + buffer.length);
    buffer.set(piece);
    yield buffer.subarray(0, piece.length);
    buffer.fill(0xff);
  }
}

/** Field 127 in each wire type, and the highest field number. */
const unknownFields = [
  'f807 ffffffffffffffffff01',
  'f907 0000000000000000',
  'fa07 020000',
  'fa07 00',
  'fd07 00000000',
  'f8ffffff0f 00',
  `fa07 8001 ${'00'.repeat(128)}`,
].map(unhex);

describe('a restored snapshot', () => {
  it.each([1, 2, 3, 7, 100, 10_000])('equals its original if it is read through a buffer of %i bytes', (size) => {
    const state = fullState();
    const bytes = Buffer.concat(
      [...encodeMetadataStatePieces(state)].flatMap((piece) => [...unknownFields.slice(0, -1), piece]),
    );
    for (const buffer of [new Uint8Array(size), Buffer.alloc(size)])
      deepStrictEqual(comparable(restored(through(buffer, bytes))), comparable(state));
  });

  it('may end with any field, cut anywhere, also before a shorter one', () => {
    const head = encodeMetadataState(emptyState());
    for (const field of [...unknownFields, unhex('1000')]) {
      for (let at = 1; at < Math.min(field.length, 13); at += 1) {
        const pieces = [Buffer.concat([head, field.subarray(0, at)]), new Uint8Array(0), field.subarray(at)];
        expect([restored(pieces).version, restored([...pieces, unhex('1007')]).version]).toEqual([0, 7]);
        expect(codeOf(() => restored(pieces.slice(0, 2)))).toBe('CODEC_MALFORMED');
      }
    }
  });

  it(`replaces the whole state, and then gives the results of its original (TEST_SEED=${seed})`, () => {
    const random = createSeededRandom(seed);
    const machine = createMetadataStateMachine();
    machine.restore(fullState([{ ...rule, host: 'earlier' }]));
    let state = fullState();
    restored(encodeMetadataStatePieces(state), machine);
    for (let step = 0; step < 100; step += 1) {
      const command = randomCommand(random, state);
      const transition = applyCommand(state, command);
      deepStrictEqual(machine.apply(command), transition.answer);
      state = transition.state;
    }
    deepStrictEqual(comparable(machine.state), comparable(state));
  });

  it.each([
    [500, 1],
    [501, 2],
  ])('has all of %i ACLs, from %i pieces, even without brokers', (count, pieceCount) => {
    const { accessRules } = fullState(Array.from({ length: count }, (_, index) => ({ ...rule, host: `${index}` })));
    const state = stateWith({ accessRules, brokers: [], topics: [] });
    const pieces = [...encodeMetadataStatePieces(state)];
    expect(pieces).toHaveLength(4 + pieceCount);
    expect(hashMetadataState(restored(pieces))).toBe(hashMetadataState(state));
    deepStrictEqual([...restored(pieces).accessRules.keys()], [...accessRules.keys()]);
  });

  it('of an older version gets the original replicas of its reassignments', () => {
    const topic = firstTopic();
    const older = { ...(topic.partitions[0] as Partition), originalReplicas: [] };
    const partitions = [older, { ...older, addingReplicas: [] }, { ...older, removingReplicas: [] }];
    const { topics } = restored(encodeMetadataStatePieces(stateWith({ topics: [{ ...topic, partitions }] })));
    expect(topics.get('a')?.partitions.map(({ originalReplicas }) => originalReplicas.join(''))).toEqual([
      '1032',
      '41032',
      '1032',
    ]);
  });
});

it('the hash and the snapshot cover every piece of a large topic', () => {
  const topic = firstTopic();
  const [other, usual] = topic.partitions as [Partition, Partition];
  const many = new Array<Partition>(1001).fill(usual);
  const states = [many.slice(1), many, many.with(0, other), many.with(1000, other)].map((partitions) =>
    stateWith({ topics: [{ ...topic, partitions }] }),
  );
  expect(new Set(states.map(hashMetadataState)).size).toBe(4);
  const [whole = [], continued = []] = states.slice(0, 2).map((state) => [...encodeMetadataStatePieces(state)]);
  expect([whole.length, continued.length]).toEqual([12, 13]);
  expect(restored(continued).topics.get('a')?.partitions).toHaveLength(1001);
});

it('each level has its released format, and a later format is refused', () => {
  const formatAt = (level: number) =>
    encodeMetadataState({ ...emptyState(), featureLevels: new Map([[metadataFeature, level]]) })[1] ?? 0;
  expect(Array.from({ length: 17 }, (_, level) => formatAt(level)).join(' ')).toBe(
    '2 3 4 5 6 7 7 7 8 9 10 11 12 13 14 15 16',
  );
  expect(codeOf(() => decodeMetadataState(Uint8Array.of(8, formatAt(latestMetadataLevel) + 1)))).toBe(
    'CODEC_FORMAT_UNSUPPORTED',
  );
});

it('the state machine tells its node to replay the log, and that snapshots may be read later', () => {
  expect(createMetadataLogStateMachine(createMetadataStateMachine())).toMatchObject({
    isPersistent: false,
    hasImmutableSnapshots: true,
  });
  expect(() => createMetadataLogStateMachine({} as never)).toThrow('a MetadataStateMachine');
});

describe('an invalid snapshot', () => {
  /** Joins named parts of a valid snapshot, and bytes in hexadecimal. */
  function piecesOf(layout: string): Uint8Array[] {
    const all = [...encodeMetadataStatePieces(fullState())];
    const parts: Record<string, Uint8Array[]> = {
      head: all.slice(0, 1),
      acl: all.slice(1, 2),
      brokers: all.slice(5, 11),
      topic: all.slice(11, 12),
    };
    return layout.split(' ').flatMap((name) => parts[name] ?? [unhex(name)]);
  }

  it.each<[string, CodecErrorCode, string]>([
    ['0863 acl', 'CODEC_FORMAT_UNSUPPORTED', 'format 99'],
    ['0863 brokers', 'CODEC_FORMAT_UNSUPPORTED', 'format 99'],
    ['0863 topic', 'CODEC_FORMAT_UNSUPPORTED', 'format 99'],
    ['0802 0000', 'CODEC_MALFORMED', 'from byte 2 on: there is a field 0'],
    ['head 808080801000', 'CODEC_MALFORMED', 'there is a field 536870912'],
    ['head 33', 'CODEC_MALFORMED', 'wire type 3'],
    ['head 328080808008', 'CODEC_MALFORMED', 'a field has 2147483648 bytes'],
    ['head f807ffffffffffffffffffff01', 'CODEC_MALFORMED', 'more than ten bytes'],
    ['head 3001', 'CODEC_MALFORMED', 'field 6 of a metadata state holds no message'],
    ['head acl 1001', 'CODEC_VALUE_INVALID', 'field 2 after its access rules'],
    ['head brokers 1001', 'CODEC_VALUE_INVALID', 'field 2 after its brokers'],
    ['head brokers acl', 'CODEC_VALUE_INVALID', 'token after its brokers'],
    ['head brokers topic brokers', 'CODEC_VALUE_INVALID', 'a broker after its topics'],
    ['head brokers brokers', 'CODEC_VALUE_INVALID', 'invariant 1'],
    ['head brokers topic topic', 'CODEC_VALUE_INVALID', 'topic a comes after topic a'],
    ['head brokers topic 3a030a0162', 'CODEC_VALUE_INVALID', 'topic b has the id'],
    ['head topic', 'CODEC_VALUE_INVALID', 'invariant 4'],
    ['0802 acl topic', 'CODEC_VALUE_INVALID', 'invariant 18'],
  ])('(%s) is refused before it ends', (layout, code, message) => {
    const restore = createMetadataLogStateMachine(createMetadataStateMachine()).beginRestore();
    expect(() => restore.add(Buffer.concat(piecesOf(layout)))).toThrow(
      expect.objectContaining({ code, message: expect.stringContaining(message) }),
    );
  });

  it.each([
    ['head brokers topic 3a05', 'it ends 2 bytes after'],
    ['head 32ffffffff07', 'it ends 6 bytes after'],
    [`head 3a290a01611224${Buffer.from(firstTopic().topicId).toString('hex')}`, 'breaks invariant 3'],
  ])('that is incomplete leaves the state unchanged (case %#)', (layout, message) => {
    const machine = createMetadataStateMachine();
    expect(() => restored(piecesOf(layout), machine)).toThrow(message);
    expect(() => decodeMetadataState(Buffer.concat(piecesOf(layout)))).toThrow(message);
    expect(machine.state.version).toBe(0);
  });

  it('is not repaired by sharing the array of replicas with an ISR that differs', () => {
    const topic = firstTopic();
    for (const isr of [
      [0, 4, 1],
      [1, 4, 0],
    ]) {
      const partitions = [{ ...(topic.partitions[1] as Partition), replicas: [0, 1, 4], isr }];
      expect(() => restored(encodeMetadataStatePieces(stateWith({ topics: [{ ...topic, partitions }] })))).toThrow(
        'invariant 5',
      );
    }
  });
});

it('refuses every beginning of a state of the latest level', () => {
  const state = stateWith({ featureLevels: new Map([[metadataFeature, latestMetadataLevel]]) });
  const bytes = encodeMetadataState(state);
  // The two bytes of the format alone are an empty state.
  for (let length = 3; length < bytes.length; length++)
    expect(
      codeOf(() => restored([bytes.subarray(0, length)])),
      `${length} bytes`,
    ).toBeDefined();
  expect(hashMetadataState(restored([bytes]))).toEqual(hashMetadataState(state));
});
