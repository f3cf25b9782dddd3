import { deepStrictEqual } from 'node:assert';
import { hash } from 'node:crypto';
import {
  decodeMetadataAnswer,
  decodeMetadataCommand,
  decodeMetadataState,
  encodeMetadataAnswer,
  encodeMetadataCommand,
  encodeMetadataState,
  hashMetadataState,
} from '@streambus/codec';
import { applyCommand, emptyState, metadataFeature, supportedFeatures } from '@streambus/metadata';
import { describe, expect, it } from 'vitest';
import { codeOf } from './code-of.ts';
import { everyRule, fullState, refusal, samples } from './every-field.ts';
import digests from './fixtures/every-field.json' with { type: 'json' };
import { comparable, variants } from './variants.ts';

const enums = /\.(operation|resource|resourceType|mechanism|lacks|outcome)$|.\.status$/;
const neverEmpty = /\.(kind|status|code|pattern|permission|isOutdated)$|\.entity\./;
const derived = /^\.(brokerLoads|topicNamesById)/;

/** Protobuf omits these values, and a careless test for presence drops them. */
function defaults(part: unknown, path: string): unknown[] {
  if (enums.test(path) || neverEmpty.test(path)) return [];
  if (part instanceof Uint8Array) return [new Uint8Array(0)];
  if (Array.isArray(part)) return [[]];
  return /\.(configs|expected)$/.test(path) ? [{}] : [0, '', false].filter((each) => typeof each === typeof part);
}

/** Values that would be read as something else, or that would stop every replica that reads them. */
function misfits(part: unknown, path: string): unknown[] {
  if (derived.test(path) || /\.values?\b/.test(path)) return [];
  if (enums.test(path) || path.includes('.entity.')) return [''];
  if (typeof part !== 'number') return [];
  return part > 2 ** 32 ? [0.5, -1, 2 ** 53] : [0.5];
}

function expectExact<Value>(
  value: Value,
  encode: (value: Value) => Uint8Array,
  decode: (bytes: Uint8Array) => Value,
): void {
  const bytes = encode(value);
  deepStrictEqual(decode(bytes), value);
  // Field 127 is from a later version.
  deepStrictEqual(decode(Uint8Array.of(...bytes, 0xf8, 0x07, 1)), value);
  for (const [variant] of variants(value, defaults)) deepStrictEqual(decode(encode(variant)), variant);
  for (const [variant, path] of variants(value, misfits))
    expect(
      codeOf(() => encode(variant)),
      path,
    ).toBe('CODEC_NOT_ENCODABLE');
  for (const length of [1, bytes.length >> 1, bytes.length - 1])
    expect(codeOf(() => decode(bytes.subarray(0, length)))).toBeDefined();
}

const digestOf = (...parts: Uint8Array[]): string => hash('sha256', Buffer.concat(parts)).slice(0, 16);

it.each(samples)(
  'every field of $kind and its result is kept exactly, in the released format',
  ({ kind, command, answer }) => {
    expectExact(command, encodeMetadataCommand, decodeMetadataCommand);
    expectExact<typeof refusal>(answer, encodeMetadataAnswer, decodeMetadataAnswer);
    expect(digests).toHaveProperty(kind, digestOf(encodeMetadataCommand(command), encodeMetadataAnswer(answer)));
  },
);

it.each([
  null,
  { stage: 'recovering', symptom: 'link', peerId: 0, sinceMs: 2 ** 40 },
  ...(['disk', 'process', 'network', 'operator'] as const).map(
    (symptom) => ({ stage: 'demoted', symptom, sinceMs: 0 }) as const,
  ),
] as const)('the demotion %j is kept exactly, in a command and in a state', (demotion) => {
  const command = { kind: 'updateBroker', brokerId: 1, incarnation: 'first', demotion } as const;
  deepStrictEqual(decodeMetadataCommand(encodeMetadataCommand(command)), command);
  const endpoints = [{ listener: 'A', host: 'one', port: 9092 }];
  const commands = [
    { kind: 'registerBroker', brokerId: 1, incarnation: 'first', endpoints, supportedFeatures },
    { kind: 'setFeatureLevel', name: metadataFeature, level: 17 },
    command,
  ] as const;
  const { state } = applyCommand(emptyState(), { kind: 'batch', commands });
  deepStrictEqual(decodeMetadataState(encodeMetadataState(state)).brokers.get(1)?.demotion ?? null, demotion);
});

it('every field of a refusal is kept exactly', () => {
  expectExact(refusal, encodeMetadataAnswer, decodeMetadataAnswer);
});

it('32-bit fields keep their sign, and a topic may have the name of the metadata feature', () => {
  for (const totalCount of [-(2 ** 31), -1, 2 ** 31 - 1]) {
    const command = { kind: 'addPartitions', name: metadataFeature, totalCount } as const;
    expect(decodeMetadataCommand(encodeMetadataCommand(command))).toEqual(command);
  }
});

it.each([
  ['a topic without placement', decodeMetadataCommand, '3a00'],
  ['an unknown kind of resource', decodeMetadataCommand, 'c201020803'],
  ['an unknown command in a batch', decodeMetadataCommand, '9a01050a03a20600'],
  ['an unknown result', decodeMetadataAnswer, '1203a20600'],
  ['a batch result in a batch', decodeMetadataAnswer, '12089a01050a039a0100'],
  ['an unknown refusal code', decodeMetadataAnswer, '1a030a0158'],
])('%s is refused', (_, decode, hex) => {
  expect(codeOf(() => decode(Buffer.from(hex, 'hex')))).toBe('CODEC_VALUE_INVALID');
});

describe('every field of a state', () => {
  it('is restored from a snapshot in the released format', () => {
    const state = fullState(everyRule);
    const bytes = encodeMetadataState(state);
    deepStrictEqual(comparable(decodeMetadataState(bytes)), comparable(state));
    expect([digestOf(bytes), hashMetadataState(state)]).toEqual([digests.state, digests.stateHash]);
  });

  it('is refused if it does not fit', () => {
    for (const [variant, path] of variants(fullState(), (part, where) => misfits(part, where).slice(0, 1)))
      expect(
        codeOf(() => hashMetadataState(variant)),
        path,
      ).toBe('CODEC_NOT_ENCODABLE');
  });

  it('changes the hash, although hashes of unchanged parts are cached', () => {
    const members: Record<string, string> = {
      active: 'fenced',
      fenced: 'draining',
      draining: 'active',
      tail: 'everything',
      everything: 'tail',
      group: 'topic',
      write: 'read',
      prefixed: 'literal',
      literal: 'prefixed',
      deny: 'allow',
      allow: 'deny',
      'SCRAM-SHA-256': 'SCRAM-SHA-512',
      'SCRAM-SHA-512': 'SCRAM-SHA-256',
    };
    const others = (part: unknown, path: string): unknown[] => {
      if (derived.test(path)) return [];
      if (typeof part === 'number') return [part + 1];
      if (typeof part === 'string') return [members[part] ?? `${part}x`];
      if (part instanceof Uint8Array) return [part.map((byte) => byte + 1)];
      return part === true || part === null ? [undefined] : [];
    };
    const state = fullState();
    const seen = new Set([hashMetadataState(state)]);
    for (const [variant, path] of variants(state, others)) {
      const found = hashMetadataState(variant);
      expect(seen.has(found), path).toBe(false);
      seen.add(found);
    }
    expect(seen.size).toBeGreaterThan(200);
  });
});
