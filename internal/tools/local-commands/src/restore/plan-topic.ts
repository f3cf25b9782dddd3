import type { ConfigValue } from '@streambus/client';
import { ClientError, createTopics, valueAt, withRetries } from '@streambus/client/admin';
import type { ClusterLink } from '@streambus/client/tools';
import { schemasTopicName } from '@streambus/kafka';
import { protectionKey } from '@streambus/metadata/internal';
import type { ClusterAccess, Clusters } from './cluster-access.ts';

type Settings = Readonly<Record<string, string>>;

/** How a saved topic is created in the target cluster. */
export interface TopicPlan {
  readonly topic: string;
  readonly name: string;
  readonly partitions: number;
  readonly replicas: number;
  /** The settings while records are copied. */
  readonly initial: Settings;
  /** The changes afterwards; undefined removes a setting. */
  readonly final: Readonly<Record<string, string | undefined>>;
  /** The limits that delete records once the copy has finished; infinite if there is none. */
  readonly retention: { readonly ms: number; readonly bytes: number };
  /** Records are combined into batches up to this size. */
  readonly batchBytes: number;
  /** How the settings of the new topic differ from the saved ones. */
  readonly notes: readonly string[];
  /** Set if the target cluster refuses remote storage. */
  readonly remoteNote: string | undefined;
}

const maxLong = '9223372036854775807';
/**
 * The saved cluster accepted these records once, maybe with other settings. No record may be refused, changed or
 * deleted during the copy.
 */
const permissive: Settings = {
  'cleanup.policy': 'delete',
  'retention.ms': '-1',
  'retention.bytes': '-1',
  'max.message.bytes': String(2 ** 31 - 1),
  'max.decompressed.message.bytes': '2147483639',
  'message.timestamp.type': 'CreateTime',
  'message.timestamp.before.max.ms': maxLong,
  'message.timestamp.after.max.ms': maxLong,
};
/** These are off by default, and are set only after the copy. An incomplete copy must stay deletable. */
const deferred = [
  'confluent.key.schema.validation',
  'confluent.value.schema.validation',
  'streambus.delay.enable',
  protectionKey,
];
/** If the saved topic inherited one of these, a different default of the target cluster could delete its records. */
const deleting = ['cleanup.policy', 'retention.ms', 'retention.bytes', 'delete.retention.ms', 'min.compaction.lag.ms'];
const retentionKeys = ['retention.ms', 'retention.bytes'];
const remoteKey = 'remote.storage.enable';
/** The value of `local.retention.*` that is valid with any retention. */
const sameAsTotal = '-2';
/** The state of a mirror refers to offsets. */
const mirrorSetting = /^(mirror\.name$|streambus\.mirror\.)/;
/** As a queue, a copy of all records would run finished jobs. */
const queueSetting = /^streambus\.queue\./;
const maxBatchBytes = 512 * 1024;

/**
 * Finds the settings and the number of replicas that the target cluster accepts. Creates nothing.
 *
 * @param inherited - the defaults of the saved brokers, which `source` was not started with
 * @throws ClientError if it refuses the topic
 */
export async function planTopic(
  wanted: Pick<TopicPlan, 'name' | 'replicas' | 'topic'> & { readonly hasRetention: boolean },
  inherited: Settings,
  source: ClusterAccess,
  target: ClusterAccess,
): Promise<TopicPlan> {
  const { topic, name } = wanted;
  const partitions = (await source.admin.offsets(topic, 'latest')).length;
  const saved = await source.admin.config({ topic });
  const { replicas, settings, effective, notes, remoteNote } = await negotiate(
    target.link,
    { ...wanted, partitions },
    ownSettings(saved, mirrorSetting, queueSetting),
  );
  if (!wanted.hasRetention) {
    const had = retentionKeys.map((key) => `${key}=${saved.get(key)?.value}`).join(' ');
    for (const key of retentionKeys) settings[key] = '-1';
    notes.push(`${name} has no retention; ${topic} had ${had}`);
  }
  for (const key of deleting) {
    const value = saved.get(key)?.value ?? undefined;
    if (value === undefined || key in settings || effective.get(key) === value) continue;
    settings[key] = value;
    notes.push(`${name} has ${key}=${value}, because the default of the target cluster differs from that of ${topic}`);
  }
  const local = planLocalRetention((key) => settings[key] ?? effective.get(key) ?? undefined);
  for (const key of local.conflicting) {
    settings[key] = sameAsTotal;
    notes.push(`${name} has ${key}=${sameAsTotal}, because the value that it would have conflicts with its retention`);
  }
  for (const [key, { isSet, value: unconfigured }] of saved) {
    const [before, now] = [inherited[key] ?? unconfigured, effective.get(key)];
    if (isSet || key in settings || deleting.includes(key) || !before || !now || now === before) continue;
    notes.push(`${name} inherits ${key}=${now} from the target cluster; ${topic} had ${before}`);
  }
  if (saved.get('mirror.name')?.isSet) notes.push(`${name} is an ordinary topic; ${topic} was written by a mirror`);
  // Brokers refuse any other policy for the topic of their registry.
  const required = name === schemasTopicName && { 'cleanup.policy': 'compact' };
  const overrides = Object.entries({ ...permissive, ...required, ...local.overrides }).filter(
    ([key]) => effective.size === 0 || effective.has(key),
  );
  const changed = [...overrides.map(([key]) => key), ...deferred.filter((key) => key in settings)];
  return {
    topic,
    name,
    partitions,
    replicas,
    initial: Object.fromEntries([...Object.entries(settings).filter(([key]) => !changed.includes(key)), ...overrides]),
    final: Object.fromEntries(changed.map((key) => [key, settings[key]])),
    retention: retentionOf((key) => settings[key] ?? saved.get(key)?.value ?? ''),
    batchBytes: batchBytesOf(saved),
    notes,
    remoteNote,
  };
}

/**
 * Like {@link planTopic}, for a queue that gets the saved jobs as new ones, and so has its final settings from the start.
 *
 * @param exists - whether the target cluster has a topic with the name, which then stays as it is
 */
export async function planQueue(
  wanted: Pick<TopicPlan, 'name' | 'partitions' | 'replicas' | 'topic'>,
  exists: boolean,
  { source, target }: Pick<Clusters, 'source' | 'target'>,
): Promise<TopicPlan> {
  const saved = await source.admin.config({ topic: wanted.topic });
  const own = ownSettings(saved, mirrorSetting);
  const { replicas, settings, notes, remoteNote } = exists
    ? { replicas: wanted.replicas, settings: own, notes: [], remoteNote: undefined }
    : await negotiate(target.link, wanted, own);
  const retention = { ms: Number.POSITIVE_INFINITY, bytes: Number.POSITIVE_INFINITY };
  return {
    ...wanted,
    replicas,
    initial: settings,
    final: {},
    retention,
    batchBytes: batchBytesOf(saved),
    notes,
    remoteNote,
  };
}

function batchBytesOf(saved: ReadonlyMap<string, ConfigValue>): number {
  const limits = ['max.message.bytes', 'segment.bytes'].map((key) => Number(saved.get(key)?.value ?? Infinity) / 2);
  return Math.min(maxBatchBytes, ...limits);
}

/**
 * With remote storage, the local retention may not exceed the total one, and must equal it if uploads are disabled.
 *
 * @returns the settings that conflict with the final retention, and the values while the copy has no retention
 */
function planLocalRetention(setting: (key: string) => string | undefined) {
  const hasUploads = setting('remote.log.copy.disable') !== 'true';
  const conflicting: string[] = [];
  const overrides: Record<string, string> = {};
  for (const totalKey of setting(remoteKey) === 'true' ? retentionKeys : []) {
    const key = `local.${totalKey}`;
    const value = setting(key) ?? sameAsTotal;
    if (value === sameAsTotal) continue;
    const [local, total] = [Number(value), Number(setting(totalKey))];
    const isValid = hasUploads ? total < 0 || (local >= 0 && local <= total) : local === total;
    if (!isValid) conflicting.push(key);
    if (!hasUploads) overrides[key] = sameAsTotal;
  }
  return { conflicting, overrides };
}

function retentionOf(setting: (key: string) => string): TopicPlan['retention'] {
  const limit = (key: string): number => {
    const value = Number.parseInt(setting(key), 10);
    return value >= 0 && setting('cleanup.policy').includes('delete') ? value : Number.POSITIVE_INFINITY;
  };
  return { ms: limit('retention.ms'), bytes: limit('retention.bytes') };
}

function ownSettings(saved: ReadonlyMap<string, ConfigValue>, ...omitted: readonly RegExp[]): Record<string, string> {
  const settings: Record<string, string> = {};
  for (const [key, { isSet, value }] of saved) {
    if (isSet && value !== null && !omitted.some((pattern) => pattern.test(key))) settings[key] = value;
  }
  return settings;
}

/** Falls back to fewer replicas, no protection and no remote storage if the target cluster lacks them. */
async function negotiate(
  link: ClusterLink,
  { name, partitions, replicas: wantedReplicas }: Pick<TopicPlan, 'name' | 'partitions' | 'replicas'>,
  settings: Record<string, string>,
) {
  const notes: string[] = [];
  let remoteNote: string | undefined;
  for (let replicas = wantedReplicas; ;) {
    try {
      const effective = await validate(link, { name, partitions, replicas }, settings);
      if (replicas < wantedReplicas)
        notes.push(`${name} has ${replicas} of ${wantedReplicas} replicas: the target cluster has no more brokers`);
      return { replicas, settings, notes, remoteNote, effective };
    } catch (thrown) {
      if (!(thrown instanceof ClientError)) throw thrown;
      if (thrown.kafkaError === 'INVALID_REPLICATION_FACTOR' && replicas > 1) replicas--;
      else if (protectionKey in settings && thrown.kafkaMessage?.includes(protectionKey)) {
        delete settings[protectionKey];
        notes.push(`${name} has no ${protectionKey}, because the target cluster does not support it`);
      } else if (thrown.kafkaError === 'INVALID_CONFIG' && settings[remoteKey] === 'true') {
        delete settings[remoteKey];
        remoteNote = `${name} has no ${remoteKey}, so all its records stay on the disks: ${thrown.kafkaMessage}`;
      } else throw thrown;
    }
  }
}

/** @returns the settings that the topic would have @throws ClientError */
function validate(link: ClusterLink, topic: Pick<TopicPlan, 'name' | 'partitions' | 'replicas'>, settings: Settings) {
  const wanted = [{ ...topic, configs: Object.entries(settings) }];
  const options = { timeoutMs: link.settings.requestTimeoutMs, validateOnly: true };
  return withRetries(link, `create the topic ${topic.name}`, async (transport) =>
    valueAt(await createTopics(transport, wanted, options), topic.name),
  );
}
