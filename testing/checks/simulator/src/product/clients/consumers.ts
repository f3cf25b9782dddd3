import { ShareConsumer, ShareError } from '@streambus/client';
import { textOf } from '../../records/seen-records.ts';
import { checkReading, seeRecord } from '../model/check-reading.ts';
import { idOf, type Topic } from '../model/ledger.ts';
import type { Program } from './program.ts';
import { readPartition } from './read-partition.ts';

export type GroupKind = 'consumers' | 'workers';

interface Received {
  readonly partition: number;
  readonly offset: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
}

/** Reads one whole partition after the other while faults happen. */
export async function readAndCheck(program: Program): Promise<void> {
  const { stage, ledger, random } = program;
  for (; !stage.isHealed; await program.think(4)) {
    const topic = program.anyOf(ledger.topics.filter(({ state }) => state !== 'gone'));
    if (topic === undefined) continue;
    const partition = random.below(topic.partitions);
    const reading = await readPartition(program, { ...topic, partition });
    if (typeof reading === 'string') program.note(reading);
    else if (topic.state !== 'gone') checkReading(ledger, topic, reading);
  }
}

/** The topic that a kind of group works on: the oldest one in use, so that the group follows it to a mirror's copy. */
export function topicOfGroup({ ledger }: Pick<Program, 'ledger'>, kind: GroupKind): Topic | undefined {
  const topics = ledger.used.filter((topic) => kind === 'consumers' || topic.kind !== 'compacted');
  const [first] = ledger.topics.filter(({ handled }) => topics.some((topic) => topic.handled === handled));
  return topics.find(({ handled }) => handled === first?.handled);
}

/** A member of a consumer group or of a share group, which leaves now and then. It runs until the run ends. */
export async function workInGroup(program: Program, kind: GroupKind): Promise<never> {
  for (; ; await program.think(program.stage.isHealed ? 1 : 4)) {
    const topic = topicOfGroup(program, kind);
    if (topic === undefined) continue;
    const leaving = new AbortController();
    void leaveLater(program, kind, topic, leaving);
    const label = `${topic.name} in cluster ${topic.site.name}, for the ${kind},`;
    const handle = ({ partition, offset, key, value }: Received): void => {
      const id = idOf(textOf(key), textOf(value));
      if (topic.state !== 'gone') seeRecord(program.ledger, topic, label, { id, partition, offset });
      // Even then the group commits the record, and continues behind it after a mirror has brought the topic back.
      topic.handled[kind].add(id);
      program.stage.count('records handled by groups');
      program.note(`handles ${id}`);
    };
    program.note(`joins the ${kind} of ${topic.name} in cluster ${topic.site.name}`);
    await (kind === 'consumers' ? consume : work)(program, topic, leaving.signal, handle);
    leaving.abort();
  }
}

async function leaveLater(program: Program, kind: GroupKind, topic: Topic, leaving: AbortController): Promise<void> {
  for (let left = 4 + program.random.below(30); left > 0 || program.stage.isHealed; left--) {
    if (topic.state !== 'used' || leaving.signal.aborted) break;
    // The copies of a stopped mirror come into use one by one, so an older topic can become the group's again.
    if (left <= 0 && topicOfGroup(program, kind) !== topic) break;
    await program.sleep(500);
  }
  leaving.abort();
}

type Member = (
  program: Program,
  topic: Topic,
  signal: AbortSignal,
  handle: (record: Received) => void,
) => Promise<void>;

const consume: Member = async (program, { site, name, handled }, signal, handle) => {
  // The audit at the end tells whether skipped records were allowed to be deleted.
  const options = { group: `consumers-${handled.name}`, signal, onMissing: () => {} };
  try {
    for await (const record of program.client(site).read(name, options)) handle(record);
  } catch (thrown) {
    program.tolerate(thrown);
  }
};

const work: Member = async (program, { site, name, handled }, signal, handle) => {
  const options = { brokers: site.bootstrap.split(','), groupId: `workers-${handled.name}`, topics: [name] };
  try {
    await program
      .client(site)
      .admin.configure({ group: options.groupId }, { 'share.isolation.level': 'read_committed' });
  } catch (thrown) {
    program.tolerate(thrown);
    return;
  }
  const onError = ({ message }: Error): void => program.note(message);
  const consumer = new ShareConsumer({ ...options, fromBeginning: true, onError }, program.ports);
  const checked = (record: Received): void => {
    try {
      handle(record);
    } catch (thrown) {
      // The consumer would take it for a job that has failed.
      program.stage.failure ??= thrown;
    }
  };
  try {
    await consumer.run(checked, { signal });
  } catch (thrown) {
    if (!(thrown instanceof ShareError)) throw thrown;
    onError(thrown);
  }
};
