import {
  type AccessRule,
  applyCommand,
  emptyState,
  latestMetadataLevel,
  type MetadataCommand,
  type MetadataState,
  metadataFeature,
  type NamedScramCredential,
} from '@streambus/metadata';
import { expect } from 'vitest';

export const rule = (index: number): AccessRule => ({
  resourceType: 'topic',
  pattern: 'literal',
  resourceName: `topic-${index}`,
  principal: 'User:alice',
  host: '*',
  operation: 'read',
  permission: 'allow',
});

export const credential = (index: number): NamedScramCredential => ({
  user: `user-${index}`,
  mechanism: 'SCRAM-SHA-256',
  iterations: 4096,
  salt: new Uint8Array(1),
  storedKey: new Uint8Array(32),
  serverKey: new Uint8Array(32),
});

export function numbers(from: number, count: number): readonly number[] {
  return Array.from({ length: count }, (_, index) => from + index);
}

export function applied(state: MetadataState, command: MetadataCommand): MetadataState {
  const { state: next, answer } = applyCommand(state, command);
  expect(answer.status).toBe('applied');
  return next;
}

export function refusalOf(state: MetadataState, command: MetadataCommand): unknown {
  const { answer } = applyCommand(state, command);
  return answer.status === 'refused' ? answer.refusal : undefined;
}

export const level4 = applied(emptyState(), {
  kind: 'setFeatureLevel',
  name: metadataFeature,
  level: latestMetadataLevel,
});
