import {
  type ErrorName,
  errorCode,
  jobStates,
  manageQueue,
  parseJobRef,
  type QueueAction,
  queueActions,
  type ResponseInputOf,
  storedJobStates,
} from '@streambus/kafka';
import { isQueue } from '@streambus/metadata';
import { lookupError } from '@streambus/partitions';
import { defineApi, type ServiceApi } from '@streambus/service';
import type { QueueService } from './queue-service.ts';

/** A producer can replace a job anyway, so Write suffices to cancel one by its id. Only Delete removes many, or failed and completed ones. */
const operations = {
  describe: 'describe',
  sync: 'describe',
  list: 'read',
  get: 'read',
  search: 'read',
  keys: 'read',
  holds: 'read',
  cancel: 'write',
  retry: 'write',
  promote: 'write',
  delete: 'delete',
} as const;

function isChange(action: QueueAction): boolean {
  return operations[action] === 'write' || operations[action] === 'delete';
}

/** Counts, lists and changes the jobs of a queue. */
export const manageQueueApi: ServiceApi<QueueService> = defineApi({
  api: manageQueue,
  // Concurrent changes of one client share a write.
  pipelined: true,
  permissions: ['describe topic', 'read topic', 'write topic', 'delete topic'],
  audit: {
    action: 'manage jobs',
    changesOf({ action: code, topic, id, state }, { errorCode, errorMessage }) {
      const action = queueActions[code];
      // Applications cancel single jobs as routinely as they add them.
      if (action === undefined || !isChange(action) || (action === 'cancel' && id !== null)) return [];
      return [{ fields: { action, topic, jobs: id ?? `all ${storedJobStates[state]}` }, errorCode, errorMessage }];
    },
  },
  async handle(request, { allows, client, context, load }) {
    const { topic: name, partition: index, id } = request;
    const action = queueActions[request.action];
    const showsCompleted = client.apiVersion >= 2;
    const state = (showsCompleted ? storedJobStates : jobStates)[request.state];
    if (action === undefined) return refused('INVALID_REQUEST', `there is no action ${request.action}`);
    if (state === undefined) return refused('INVALID_REQUEST', `there is no state ${request.state}`);
    if (!allows(action === 'cancel' && id === null ? 'delete' : operations[action], 'topic', name))
      return refused('TOPIC_AUTHORIZATION_FAILED');
    // Positions can be guessed, so a producer could otherwise reach the jobs of all others.
    const isById = id !== null && parseJobRef(id) === undefined;
    const isOnlyOwn =
      operations[action] === 'write' && !isById && !allows('delete', 'topic', name) && !allows('read', 'topic', name);
    if (isOnlyOwn && id === null) return lacksRead(action, name, id);
    if (action === 'sync') await context.store.read({ barrier: true });
    const lookup = context.partitions.lookup(name, index);
    if (lookup.kind !== 'leading') return refused(lookupError(context, lookup, name, index));
    const { partition } = lookup;
    const topic = context.store.state.topics.get(name);
    if (topic === undefined || !isQueue(topic.configs)) return refused('INVALID_REQUEST', `${name} is not a queue`);
    const { mirroredBy } = partition.settings;
    if (mirroredBy !== undefined && isChange(action))
      return refused('POLICY_VIOLATION', `${name} is read-only while the mirror ${mirroredBy} copies it`);
    const writeOnly = isOnlyOwn ? `${client.principal.type}:${client.principal.name}` : undefined;
    const result = await (await load()).execute(partition, action, state, { ...request, showsCompleted }, writeOnly);
    if (result === 'TOPIC_AUTHORIZATION_FAILED') return lacksRead(action, name, id);
    if (typeof result === 'string') return refused(result);
    // A successor may have the job. The jobs that are here stay readable, because the majority may be lost instead.
    const isAbsent = action === 'get' && id !== null && result.jobs?.length === 0;
    if (isAbsent && context.isolation?.isUnconfirmed && topic.partitions[index]?.replicas.length !== 1)
      return refused(
        'NOT_LEADER_OR_FOLLOWER',
        'the broker has lost contact with the controller, and cannot tell whether the job exists',
      );
    return { errorCode: errorCode('NONE'), counts: [], jobs: [], ...result };
  },
});

function lacksRead(action: QueueAction, queue: string, id: string | null): ResponseInputOf<typeof manageQueue> {
  const message = `Write permission on ${queue} covers the jobs that the user has added, and others by the id that they were added with; to ${action} ${id ?? 'all jobs'}, Read is needed too`;
  return refused('TOPIC_AUTHORIZATION_FAILED', message);
}

function refused(error: ErrorName, errorMessage: string | null = null): ResponseInputOf<typeof manageQueue> {
  return { errorCode: errorCode(error), errorMessage, counts: [], jobs: [] };
}
