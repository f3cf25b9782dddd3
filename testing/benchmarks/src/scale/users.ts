import { encodeMetadataStatePieces } from '@streambus/codec';
import {
  type AccessRule,
  createMetadataStateMachine,
  latestMetadataLevel,
  type MetadataStateMachine,
  maxSecurityChanges,
  metadataFeature,
  type NamedScramCredential,
} from '@streambus/metadata';
import { createAuthorizer } from 'streambus/internal';
import { printTable } from '../table.ts';
import { timeOfEach, usedHeap } from './cpu-time.ts';
import { apply } from './metadata.ts';

const repetitions = 2000;

/** Measures the metadata of a cluster by its users, each with a password and an ACL: CPU time on every broker, and memory. */
export function printUsers(sizes: readonly number[]): void {
  const headings = ['users', 'bytes each', 'one more µs', 'first request of a user µs', 'snapshot MiB'];
  printTable('Users with a password and an ACL', headings, sizes.map(measureUsers));
}

function measureUsers(users: number): readonly number[] {
  const before = usedHeap();
  const machine = createMetadataStateMachine();
  apply(machine, { kind: 'setFeatureLevel', name: metadataFeature, level: latestMetadataLevel });
  for (let from = 0; from < users; from += maxSecurityChanges)
    add(machine, from, Math.min(users - from, maxSecurityChanges));
  const authorizer = createAuthorizer({
    rules: () => machine.state.accessRules,
    superUsers: new Set<string>(),
    allowsWithoutRule: false,
  });
  const bytes = usedHeap() - before;
  let next = 0;
  const isAllowed = (): boolean => {
    const index = next++;
    const client = { principal: { type: 'User', name: `user-${index}` }, remoteAddress: { host: '10.0.0.1' } };
    return authorizer.allows(client, 'read', 'topic', `topic-${index}`);
  };
  const askedUs = timeOfEach(repetitions, () => {
    if (!isAllowed()) throw new Error('a user lacks the right that it has');
  });
  // Replaced, since the cluster may be full.
  let replaced = 0;
  next = 0;
  const changedUs = timeOfEach(repetitions, () => {
    const index = replaced++;
    apply(machine, { kind: 'changeAccessRules', add: [], remove: [ruleOf(index)] });
    add(machine, index, 1);
    isAllowed();
  });
  let snapshot = 0;
  for (const piece of encodeMetadataStatePieces(machine.state)) snapshot += piece.length;
  return [users, bytes / users, changedUs, askedUs, snapshot / 2 ** 20];
}

function add(machine: MetadataStateMachine, from: number, count: number): void {
  const indexes = Array.from({ length: count }, (_, index) => from + index);
  apply(machine, { kind: 'changeScramCredentials', set: indexes.map(credentialOf), remove: [] });
  apply(machine, { kind: 'changeAccessRules', add: indexes.map(ruleOf), remove: [] });
}

function credentialOf(index: number): NamedScramCredential {
  const [salt, storedKey, serverKey] = [20, 64, 64].map((length) => new Uint8Array(length).fill(index)) as [
    Uint8Array,
    Uint8Array,
    Uint8Array,
  ];
  return { user: `user-${index}`, mechanism: 'SCRAM-SHA-512', iterations: 8192, salt, storedKey, serverKey };
}

function ruleOf(index: number): AccessRule {
  return {
    resourceType: 'topic',
    pattern: 'literal',
    resourceName: `topic-${index}`,
    principal: `User:user-${index}`,
    host: '*',
    operation: 'read',
    permission: 'allow',
  };
}
