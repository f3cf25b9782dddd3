import {
  decodeMetadataAnswer,
  decodeMetadataCommand,
  decodeMetadataState,
  encodeMetadataAnswer,
  encodeMetadataCommand,
  encodeMetadataState,
} from '@streambus/codec';
import { type CommandAnswer, contentOf, type MetadataCommand, type MetadataState } from '@streambus/metadata';
import { describe, expect, it } from 'vitest';
import written from './fixtures/metadata-format-1.json' with { type: 'json' };

// What the first version of this package wrote. A new format gets a new file; existing files never change.

function bytesOf(hex: string): Uint8Array {
  return new Uint8Array(Buffer.from(hex, 'hex'));
}

function hexOf(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('hex');
}

/** A state as JSON has it: maps are lists of entries, and what is undefined is absent. */
function plain(state: MetadataState): unknown {
  const content = contentOf(state);
  const { accessRules, scramCredentials, clientQuotas, delegationTokens, ...older } = content;
  const security = [accessRules, scramCredentials, clientQuotas, delegationTokens];
  expect(security.map((entries) => entries?.size)).toEqual([0, 0, 0, 0]);
  const whole = { ...older, brokers: [...content.brokers], topics: [...content.topics] };
  return JSON.parse(JSON.stringify(whole, (_, value) => (value instanceof Map ? [...value] : value)));
}

function without(one: readonly number[], other: readonly number[]): number[] {
  return one.filter((member) => !other.includes(member));
}

describe('what the first version wrote', () => {
  it('is read as the same commands, which are still written so', () => {
    expect(new Set(written.commands.map(({ value }) => value.kind)).size).toBe(19);
    for (const { hex, value } of written.commands) {
      const command = decodeMetadataCommand(bytesOf(hex));
      expect(command).toEqual(value as unknown as MetadataCommand);
      expect(hexOf(encodeMetadataCommand(command))).toBe(hex);
    }
  });

  it('is read as the same responses, which are still written so', () => {
    for (const { hex, value } of written.answers) {
      const result = decodeMetadataAnswer(bytesOf(hex));
      expect(result).toEqual(value as unknown as CommandAnswer);
      expect(hexOf(encodeMetadataAnswer(result))).toBe(hex);
    }
  });

  it('is read as the same states, but that the last member of an ISR, dead, is eligible now', () => {
    let leaderless = 0;
    for (const { hex, value } of written.states) {
      const topics = value.topics.map((topic) => ({
        ...topic,
        partitions: topic.partitions.map((partition) => {
          const led = 'leader' in partition;
          leaderless += led ? 0 : 1;
          const { replicas, addingReplicas, removingReplicas } = partition;
          const isMoving = addingReplicas.length + removingReplicas.length > 0;
          const originalReplicas = isMoving ? without(replicas, addingReplicas) : [];
          const isr = led ? partition.isr : [];
          return { ...partition, isr, eligibleReplicas: led ? [] : partition.isr, originalReplicas };
        }),
      }));
      const state = decodeMetadataState(bytesOf(hex));
      expect(plain(state)).toEqual({ ...value, topics, resourceConfigs: { group: {}, clientMetrics: {}, mirror: {} } });
      expect(plain(decodeMetadataState(encodeMetadataState(state)))).toEqual(plain(state));
    }
    expect(leaderless).toBeGreaterThan(0);
  });
});
