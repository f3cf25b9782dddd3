import type { ConfigKey } from '../registry/config-key.ts';

/**
 * What the reference adds to the description of a broker setting: terms, reasons, examples and links, as Markdown. They
 * are not in the registry, because every broker loads that at its start.
 */
export const brokerExplanations: { readonly [Key in ConfigKey]?: string } = {
  'memory.max.bytes':
    '[Memory](limits.md#memory) lists the part that each budget gets, and says when to set a value yourself.',
  'config.strict':
    '[Turn warnings into errors](settings-mistakes.md#turn-warnings-into-errors) has the complete list for each value.',
  'data.dir':
    'In a properties file, quotes and a trailing comment become [part of the name](settings-mistakes.md#the-data-directory).',
  'disk.free.min.bytes':
    'For example, the automatic floor on a disk of 500 GiB is 100 MiB while the broker has 800 MiB of data, and 1 GiB once it has 8 GiB. It grows with the data so that a small test broker still works on an almost full laptop. The [reserve](../guides/disk-full.md#the-floor-and-the-reserve) is a file that the broker shrinks when other programs have filled the disk.',
  'admin.login':
    'Requests through a [reverse proxy](security.md#behind-a-reverse-proxy) on the same machine can look local, so `remote` would let them in without a login. With `admin.tls=true`, the broker uses `all`, whatever this setting says.',
  'schema.registry.allowed.hosts':
    "In a DNS rebinding attack, a web page points its own host name at the broker's address, and so reaches the registry through a visitor's browser.",
  'quota.window.num':
    'The burst is the quota multiplied by the length of all windows but one. A value of 1 counts as 2. With the defaults, an idle client whose quota is 1 MB/s may send 10 MB at once. See [Quotas](security.md#quotas).',
  'controller.quota.window.num':
    'The burst is the quota `controller_mutation_rate` multiplied by the length of all windows. With the defaults, an idle client whose quota is 5 partitions a second may create 55 at once.',
  'client.telemetry.announce':
    'A subscription, made with `streambus cluster client-metrics`, tells clients [which of their metrics to send](../guides/monitoring.md#client-metrics).',
  peers:
    'A voter is a broker that votes on changes of the metadata. A majority of the voters, the quorum, must be running.',
  'join.strict.listeners':
    'Clients of the missing listener cannot reach the partitions that the new broker leads. The default is only a warning, because a broker may be meant to serve only some clients.',
  processes:
    '[Multiple cores](../guides/production.md#multiple-cores) says how many to run, and which ids, ports and directories they get.',
  'broker.session.timeout.ms':
    'A fenced broker is excluded from the cluster until it responds again.\n\nThe timeout also applies in the other direction. A broker that gets no response from the controller for this long refuses requests for groups and transactions, because another broker may coordinate them by then. See [When a broker is cut off](../concepts/replication.md#when-a-broker-is-cut-off).',
  'broker.demotion.mode':
    'A write with `acks=all` waits for every in-sync replica, so one slow broker delays all partitions that have a replica on it. [Automatic demotion](../guides/slow-broker.md#automatic-demotion) says when a broker counts as slow, and when a partition keeps it in sync anyway.',
  'disk.timeout.ms':
    'A broker is also fenced if its copy of the metadata stops advancing, as on a hung disk, and stays fenced until it has caught up. That timeout is twice the longer of this setting and `broker.session.timeout.ms`, so that a disk that is merely slow gets no broker fenced. With the defaults, it is 10 seconds.',
  'upgrade.auto.finalize':
    'The [metadata level](../guides/upgrade.md#the-metadata-level) is the version of the formats that a cluster uses.',
  'auto.leader.rebalance.enable':
    "The preferred leader is the first broker in a partition's list of replicas. Returning to it spreads the load again after a restart or a failover.",
  'leader.rebalance.delay.seconds':
    'Set it if a restart changes the IP address of a broker, as [on Kubernetes](../guides/kubernetes.md). Use the time for which clients cache DNS responses, because until then they may connect to the old address.\n\nFailovers, new partitions and the commands of an operator do not wait, so the delay never leaves a partition without a leader.',
  'leader.imbalance.per.broker.percentage':
    'For example, a broker is the preferred leader of 100 partitions. With a value of 10, leaderships return to it only while other brokers lead more than 10 of them.',
  'balance.enable': 'See [Automatic balancing](../guides/cluster.md#automatic-balancing).',
  'balance.max.bytes.per.second':
    'The rate therefore limits only how fast a replica catches up, and a move finishes even if its partition receives more than this rate.',
  'follower.replication.throttled.rate':
    'As in Apache Kafka, new records count toward this rate. A replica therefore never catches up with a partition that receives more.',
  'mirror.throttled.rate':
    "A higher rate [raises the latency of the target cluster's producers](mirrors.md#catch-up-and-throttling).",
  'journal.max.bytes':
    'The journal is always in `data.dir`. It does not shrink when space is short, so the broker limits it to a sixteenth of the disk. Unless it is off, it takes at least 128 KiB.',
  'job.cache.bytes':
    'A job that is not in this cache is read from disk when its turn comes. A single job can exceed the limit.',
  'offsets.retention.minutes':
    'An offset is unused from the time at which its group became empty or stopped subscribing to its topic, or from its commit if that is later.\n\nWithout this setting, [offsets stay](../guides/groups.md#how-long-offsets-stay), so that a consumer that returns after months continues where it stopped. Those that were unused for 7 days expire only while groups fill more than half of their [memory budget](limits.md#memory), the longest unused first.\n\nSetting `10080` is therefore not the same as leaving the default: offsets then expire after 7 days even if there is room, as in Apache Kafka.',
  'group.consumer.migration.policy': '[Group protocols](group-protocols.md) says how to migrate a running group.',
  'share.coordinator.snapshot.update.records.per.snapshot':
    'A snapshot is a record with the whole state of a share group in one partition, and an update has only the changes since then. The broker writes an update only where it is much smaller than a snapshot. With `0`, it writes only snapshots.',
};
