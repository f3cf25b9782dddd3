import type { ClusterLink } from '../cluster/cluster-link.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { addAccessRules, deleteAccessRules, listAccessRules } from './access-rules.ts';
import type { Admin } from './admin.ts';
import { withArgumentChecks } from './check-arguments.ts';
import { changeConfig, readConfig } from './configs.ts';
import {
  groupLag,
  groupOffsets,
  resetGroupOffsets,
  setGroupOffsets,
  summarizeGroup,
  summarizeGroups,
} from './groups.ts';
import { deleteRecords, findOffsets, type PartitionOffset } from './offsets.ts';
import { readMetadata } from './operations/metadata.ts';
import { alterQuotas, listQuotas, type QuotaEntity } from './operations/quotas.ts';
import { alterReassignments, electPreferredLeaders, listReassignments } from './operations/reassignments.ts';
import { type Errors, kafkaErrorOf, throwIfAny } from './operations/results.ts';
import { listUsers, setPassword } from './operations/users.ts';
import { deleteGroupWithRetries, deleteUserWithRetries } from './repeated-changes.ts';
import { toPartition, topicName, type WithTopicRef } from './topic-name.ts';
import { createTopic, deleteTopic, growTopic, listTopics } from './topics.ts';
import { withRetries } from './with-retries.ts';

/** Each method copies its arguments before the first attempt, because the caller may change them before a retry. */
export function createAdmin(link: ClusterLink): Admin {
  const options = { timeoutMs: link.settings.requestTimeoutMs };
  return withArgumentChecks(
    {
      brokers: async () => {
        const { brokers } = await withRetries(link, 'list the brokers', (transport) => readMetadata(transport, []));
        return Array.from(brokers, ([id, address]) => ({ id, ...address }));
      },
      topics: () => listTopics(link),
      createTopic: (topic, topicOptions) => createTopic(link, topicName(topic), topicOptions),
      deleteTopic: (topic) => deleteTopic(link, topicName(topic)),
      growTopic: (topic, total) => growTopic(link, topicName(topic), total),
      config: (resource) => readConfig(link, resource),
      configure: (resource, changes) => changeConfig(link, resource, changes),
      offsets: (topic, position) => findOffsets(link, topicName(topic), position),
      deleteRecords: async (offsets) => deleteRecords(link, offsets.map(toOffset)),
      groups: () => summarizeGroups(link),
      group: (id) => summarizeGroup(link, id),
      deleteGroup: (group) => deleteGroupWithRetries(link, group),
      groupOffsets: (id) => groupOffsets(link, id),
      setGroupOffsets: async (id, offsets) => setGroupOffsets(link, id, offsets.map(toOffset)),
      resetGroupOffsets: (id, position, resetOptions) => resetGroupOffsets(link, id, position, resetOptions),
      lag: (id) => groupLag(link, id),
      accessRules: (filter = {}) => listAccessRules(link, filter),
      addAccessRules: (rules) => addAccessRules(link, rules),
      deleteAccessRules: (filter) => deleteAccessRules(link, filter),
      users: () => withRetries(link, 'list users', (transport) => listUsers(transport)),
      setPassword: (user, password, { mechanisms, iterations, disconnect } = {}) => {
        const own = { mechanisms: copyArray(mechanisms), iterations, disconnect };
        return withRetries(link, `set the password of ${user}`, async (transport) => {
          if (typeof password !== 'string' || password === '')
            throw new ClientError('CLIENT_INVALID', `the password of ${user} must be a non-empty string`);
          await setPassword(transport, link.ports.random, user, password, own);
        });
      },
      deleteUser: (user) => deleteUserWithRetries(link, user),
      quotas: (filter = {}) => {
        const own = copyEntity(filter);
        return withRetries(link, 'list quotas', (transport) => listQuotas(transport, own));
      },
      setQuotas: (entity, changes) => {
        const [own, entries] = [copyEntity(entity), Object.entries(changes)];
        return withRetries(link, 'change quotas', (transport) => alterQuotas(transport, own, entries));
      },
      reassignments: () =>
        withRetries(link, 'list reassignments', (transport) => listReassignments(transport, undefined, options)),
      reassign: (partitions) => {
        const wanted = partitions.map((each) => ({ ...toPartition(each), replicas: copyArray(each.replicas) }));
        return withRetries(link, 'reassign partitions', async (transport) => {
          const errors = await alterReassignments(transport, wanted, options);
          throwExcept(errors, 'NO_REASSIGNMENT_IN_PROGRESS');
        });
      },
      electLeaders: (partitions) => {
        const wanted = partitions?.map(toPartition);
        return withRetries(link, 'elect leaders', async (transport) => {
          const { errors } = await electPreferredLeaders(transport, wanted, options);
          throwExcept(errors, 'ELECTION_NOT_NEEDED');
        });
      },
    },
    link.settings,
  );
}

/** Returns any other value as it is, for the operation to check. */
function copyArray<Value>(value: Value): Value {
  return Array.isArray(value) ? ([...value] as Value) : value;
}

function copyEntity({ user, clientId, ip }: QuotaEntity): QuotaEntity {
  return { user, clientId, ip };
}

function toOffset(item: WithTopicRef<PartitionOffset>): PartitionOffset {
  return { ...toPartition(item), offset: item.offset };
}

/** @param harmless - the Kafka error that means there was nothing to do */
function throwExcept(errors: Errors<string>, harmless: string): void {
  throwIfAny(new Map([...errors].filter(([, error]) => kafkaErrorOf(error) !== harmless)));
}
