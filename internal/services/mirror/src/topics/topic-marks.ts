// The state of a mirrored topic, and its encoding in hidden topic settings. See docs/internals/formats/metadata.md.

import {
  type ConfigChange,
  type ConfigureTopicCommand,
  type ConfigValues,
  type CopiedOffsets,
  formatCopiedOffsets,
  isBeforeTruncation,
  isReturning,
  type Topic,
} from '@streambus/metadata';

/** The topic settings with which a mirror marks its topics. */
export const topicMarks = {
  name: 'mirror.name',
  state: 'streambus.mirror.state',
  topicId: 'streambus.mirror.topic.id',
  /** Remains after the mirror ends, so that the former source cluster can fail back from that point. */
  copied: 'streambus.mirror.copied',
  gaps: 'streambus.mirror.gaps',
  transactions: 'streambus.mirror.transactions',
} as const;

/** Stands for the id of the source topic in {@link topicMarks.copied} if its brokers have none (before Kafka 2.8). */
export const unknownTopicId = 'unknown';

/**
 * A failback leads through `untruncated` and `truncating` to `following`. A stop leads through `halted`, which can be
 * undone, and `ending`, which has stored where the copy ends, to `writable`.
 */
export type Phase = 'writable' | 'untruncated' | 'truncating' | 'following' | 'halted' | 'ending';

export function phaseOf(configs: ConfigValues): Phase {
  if (!configs.has(topicMarks.name)) return 'writable';
  if (isBeforeTruncation(configs)) return 'untruncated';
  if (isReturning(configs)) return 'truncating';
  if (!isStopping(configs)) return 'following';
  return configs.has(topicMarks.copied) ? 'ending' : 'halted';
}

export function isStopping(configs: ConfigValues | undefined): boolean {
  return configs?.get(topicMarks.state) === 'stopping';
}

/** Whether a topic that fails back still has its own records at the offsets of the source's, also during a stop. */
export function isUntruncated(configs: ConfigValues): boolean {
  return isStopping(configs) ? notesOf(configs, 'untruncated').length > 0 : isBeforeTruncation(configs);
}

/** Whether the truncation of a failback has begun, but not all brokers have confirmed it, also during a stop. */
export function isTruncating(configs: ConfigValues): boolean {
  return isReturning(configs) || notesOf(configs, 'returning').length > 0;
}

type Mark = keyof typeof topicMarks;
type Marked = Pick<Topic, 'name' | 'configs'>;

/** Sets marks, or deletes those given as empty, unless one of `unchanged` no longer has the value that was read. */
function transition(
  { name, configs }: Marked,
  unchanged: readonly Mark[],
  marks: Partial<Record<Mark, string>>,
  more: readonly ConfigChange[] = [],
): ConfigureTopicCommand {
  const changes = Object.entries(marks).map(([mark, value]): ConfigChange => {
    const key = topicMarks[mark as Mark];
    return value === '' ? { operation: 'delete', key } : { operation: 'set', key, value };
  });
  const expected = Object.fromEntries(unchanged.map((mark) => [topicMarks[mark], configs.get(topicMarks[mark]) ?? '']));
  return { kind: 'configureTopic', name, changes: [...changes, ...more], expected };
}

/** The commands that change the {@link Phase}. Those of a stop can be repeated, also by concurrent stops. */
export const transitions = {
  /** Below metadata level 15, the slower of two stops can leave its state behind, which would prevent the truncation. */
  failBack: (
    topic: Marked,
    mirror: string,
    shared: CopiedOffsets,
    more: readonly ConfigChange[],
  ): ConfigureTopicCommand =>
    transition(
      topic,
      ['name'],
      { name: mirror, topicId: shared.topicId, copied: formatCopiedOffsets(shared), state: '' },
      more,
    ),
  truncate: (topic: Marked): ConfigureTopicCommand => transition(topic, ['name', 'state'], { state: 'returning' }),
  follow: (topic: Marked): ConfigureTopicCommand => transition(topic, ['name', 'state'], { state: '', copied: '' }),
  /** The state of the stop replaces that of a failback, so a note keeps it. */
  halt: (topic: Marked): ConfigureTopicCommand => {
    const kind = isUntruncated(topic.configs) ? 'untruncated' : isTruncating(topic.configs) ? 'returning' : undefined;
    return transition(topic, ['name'], { state: 'stopping' }, kind && noteChanges([], [{ kind }]));
  },
  resume: (topic: Marked): ConfigureTopicCommand => transition(topic, ['name', 'copied'], { state: '' }),
  end: (topic: Marked, shared: CopiedOffsets, more: readonly ConfigChange[] = []): ConfigureTopicCommand =>
    transition(topic, ['name'], { state: 'stopping', copied: formatCopiedOffsets(shared) }, more),
  release: (topic: Marked): ConfigureTopicCommand =>
    transition(topic, ['name'], { name: '', state: '', topicId: '', gaps: '', transactions: '' }),
} as const;

/** Offsets from `fromOffset` up to, but not including, `toOffset`. */
export interface Gap {
  readonly fromOffset: number;
  readonly toOffset: number;
}

/** The fields of each kind of note. */
interface NoteFields {
  /** The source cluster deleted these records before they were copied. */
  gap: Gap & { readonly partition: number };
  /** A restore of this cluster lost them. */
  restore: NoteFields['gap'];
  /** Compaction in the source cluster may have removed tombstones among them before they were copied. */
  compaction: NoteFields['gap'];
  /** The source partition has lost copied records. */
  diverged: { readonly partition: number };
  /** The Unix time at which all partitions of a new copy were still empty. */
  created: { readonly ms: number };
  /** A `delete.retention.ms` that was seen in the source cluster. */
  retention: { readonly ms: number };
  /** A stop has cancelled a failback before its truncation. */
  untruncated: object;
  /** A stop has cancelled a failback during or after its truncation. */
  returning: object;
}

/** A member of {@link topicMarks.gaps}. Leaders append and subtract members without conflicts. */
export type Note<Kind extends keyof NoteFields = keyof NoteFields> = {
  [One in Kind]: { readonly kind: One } & NoteFields[One];
}[Kind];

export function encodeNotes(notes: readonly Note[]): string {
  return notes.map(encodeNote).join(',');
}

function encodeNote(note: Note): string {
  if ('toOffset' in note)
    return `${note.partition}:${note.fromOffset}:${note.toOffset}${note.kind === 'gap' ? '' : `:${note.kind}`}`;
  if ('ms' in note) return `${note.kind}:${Math.floor(note.ms)}`;
  return 'partition' in note ? `${note.kind}:${note.partition}` : note.kind;
}

function decodeNote(member: string): Note | undefined {
  const [first = '', second, third, suffix] = member.split(':');
  if (first === 'untruncated' || first === 'returning') return { kind: first };
  if (first === 'created' || first === 'retention') return { kind: first, ms: Number(second) };
  if (first === 'diverged') return { kind: first, partition: Number(second) };
  if (!/^\d+$/.test(first)) return undefined;
  const kind = suffix === 'restore' || suffix === 'compaction' ? suffix : 'gap';
  return { kind, partition: Number(first), fromOffset: Number(second), toOffset: Number(third) };
}

/** Decodes a topic's settings once, because each of its partitions reads them for each response. */
function cached<Decoded extends object>(
  decode: (configs: ConfigValues) => Decoded,
): (configs: ConfigValues) => Decoded {
  const known = new WeakMap<ConfigValues, Decoded>();
  return (configs) => {
    const decoded = known.get(configs) ?? decode(configs);
    known.set(configs, decoded);
    return decoded;
  };
}

/** By kind, and by kind and partition. */
const indexedNotes = cached(indexNotes);

function indexNotes(configs: ConfigValues): ReadonlyMap<string, readonly Note[]> {
  const members = configs.get(topicMarks.gaps)?.split(',') ?? [];
  const notes = members.flatMap((member) => decodeNote(member) ?? []);
  const ofPartitions = notes.filter((note) => 'partition' in note);
  return new Map<string, readonly Note[]>([
    ...Map.groupBy(notes, ({ kind }) => kind),
    ...Map.groupBy(ofPartitions, ({ kind, partition }) => `${kind}:${partition}`),
  ]);
}

/** @param partition - default: all */
export function notesOf<Kind extends keyof NoteFields>(
  configs: ConfigValues,
  kind: Kind,
  partition?: number,
): readonly Note<Kind>[] {
  const notes = indexedNotes(configs);
  return (notes.get(partition === undefined ? kind : `${kind}:${partition}`) ?? []) as unknown as Note<Kind>[];
}

export function noteChanges(removed: readonly Note[], added: readonly Note[]): readonly ConfigChange[] {
  return listChanges(topicMarks.gaps, encodeNotes(removed), encodeNotes(added));
}

/** The leader of an epoch notes the aborted transactions that it copies, and has aborted the one at `offset`. */
export interface TransactionNote {
  readonly partition: number;
  readonly epoch: number;
  readonly offset?: number | undefined;
}

/** A member of {@link topicMarks.transactions}. */
export function transactionKey({ partition, epoch, offset }: TransactionNote): string {
  return offset === undefined ? `${partition}:${epoch}` : `${partition}:${epoch}:${offset}`;
}

/** By {@link transactionKey}. */
export const transactionsOf: (configs: ConfigValues) => ReadonlyMap<string, TransactionNote> = cached((configs) => {
  const decode = (key: string): [string, TransactionNote] => {
    const [partition = -1, epoch = 0, offset] = key.split(':').map(Number);
    return [key, { partition, epoch, offset }];
  };
  return new Map(configs.get(topicMarks.transactions)?.split(',').filter(Boolean).map(decode));
});

export function transactionChanges(
  removedKeys: readonly string[],
  addedKeys: readonly string[],
): readonly ConfigChange[] {
  return listChanges(topicMarks.transactions, removedKeys.join(','), addedKeys.join(','));
}

function listChanges(key: string, removed: string, added: string): readonly ConfigChange[] {
  const subtract: ConfigChange = { operation: 'subtract', key, value: removed };
  // The metadata rejects an empty member.
  return added === '' ? [subtract] : [subtract, { operation: 'append', key, value: added }];
}
