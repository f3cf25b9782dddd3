import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OffsetsRecord } from '@streambus/coordinator';
import { expect, it } from 'vitest';
import { hex } from '../format-examples.ts';
import { StreamsFixture, shownTasks } from './fixture.ts';

/** Records that Apache Kafka 4.4 wrote for streams groups, in hexadecimal: the key, and the value or `null`. */
const recorded = readFileSync(join(import.meta.dirname, '../golden/kafka-streams-groups.txt'), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line): OffsetsRecord => {
    const [key = '', value = 'null'] = line.split(' ');
    return { key: Buffer.from(key, 'hex'), value: value === 'null' ? null : Buffer.from(value, 'hex') };
  });

/** The type of the record with the hash of topics, which every implementation computes in its own way. */
const epochRecordType = 17;

it('groups of Apache Kafka are read, and written again byte for byte', () => {
  const fixture = new StreamsFixture();
  fixture.log.push(...recorded);
  fixture.failOver();
  const latest = new Map(recorded.map(({ key, value }) => [hex(key), value === null ? null : hex(value)]));
  const written = fixture.core.read(({ groups }) =>
    [...groups.values()].flatMap(({ managed }) => [...(managed?.records() ?? [])]),
  );
  const isComparable = ([key, value]: readonly [string, string | null]): boolean =>
    value !== null && Number.parseInt(key.slice(0, 4), 16) !== epochRecordType;
  const shown = written.map(({ key, value }) => [hex(key), value === null ? null : hex(value)] as const);
  expect(new Map(shown.filter(isComparable))).toEqual(new Map([...latest].filter(isComparable)));
  expect(shown).toHaveLength([...latest.values()].filter((value) => value !== null).length);
});

it('a group that Apache Kafka was reconciling has its members, tasks and epochs', () => {
  const fixture = new StreamsFixture();
  fixture.log.push(...recorded);
  fixture.topics.set('streams-endpoints', 2);
  fixture.failOver();
  const { members, ...group } = fixture.describe('streams-endpoints');
  expect(group).toMatchObject({ groupState: 'Reconciling', groupEpoch: 5, assignmentEpoch: 5 });
  expect(
    members.map(({ memberId, memberEpoch, userEndpoint, assignment, targetAssignment }) => [
      ...[memberId, memberEpoch, userEndpoint?.port],
      ...[shownTasks(assignment.activeTasks), shownTasks(targetAssignment.activeTasks)],
    ]),
  ).toEqual([
    ['m2', 5, 65_535, ['0:1'], ['0:1']],
    ['m3', 4, undefined, [], ['0:0']],
  ]);
});
