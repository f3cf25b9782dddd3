/** What the reference adds to the description of a topic setting, as Markdown. No broker loads these texts. */
export const topicExplanations: Readonly<Record<string, string>> = {
  'cleanup.policy':
    'A segment is one of the files of a partition. See [Retention and compaction](../guides/topics.md#retention-and-compaction).',
  'confluent.value.schema.validation':
    "A subject is the name under which the versions of a schema are registered. By default, that of a record's value is `TOPIC-value`. See [Reject invalid records](../guides/schemas.md#reject-invalid-records).",
  'delete.retention.ms': 'A tombstone is a record with a key and no value, which deletes its key.',
  'local.retention.ms':
    'For example, `retention.ms=-1` with `local.retention.ms=86400000` keeps records forever, and on the disks for one day. See [Remote storage](../guides/remote-storage.md).',
  'max.compaction.lag.ms':
    'Without that limit of 7 days, a topic that is mostly compacted, or gets no more records, would keep deleted values forever.',
  'min.insync.replicas':
    'An in-sync replica is one that has caught up with the leader. With three replicas and a value of 2, one broker can fail while producers continue. [Durability](../concepts/durability.md) explains the choice.',
  'remote.log.delete.on.disable':
    'Turning `remote.storage.enable` off is refused without this confirmation. To keep those records readable, set `remote.log.copy.disable` instead.',
  'streambus.flush':
    'With `interval` and `os`, a power failure can lose acknowledged records. See [Durability](../concepts/durability.md#settings-that-weaken-it).',
  'streambus.queue.key.rate.max': 'See [Limit the rate of each key](../guides/job-keys.md#limit-the-rate-of-each-key).',
};
