import { apis, type CreatePartitionsResponseInput, type ErrorName, errorCode, isInternalTopic } from '@streambus/kafka';
import { isQueue, MetadataError, type MetadataState } from '@streambus/metadata';
import type { Handler } from '@streambus/server';
import { schemasTopicError, storesSchemas } from '../configs/schemas-topic.ts';
import { exceedsMutationQuota, mutationRefusal } from '../quotas/mutation-quota.ts';
import { changeTimeout } from '../responses/change-timeout.ts';
import { mapElements } from '../responses/map-elements.ts';
import {
  distinctNames,
  maxPartitionsPerRequest,
  maxTopicsPerRequest,
  messageOf,
  notAllowed,
  placementErrorName,
  refusableSince,
  repeatedNames,
  type TopicServices,
} from './topic-changes.ts';

type GrownTopic = CreatePartitionsResponseInput['results'][number];

/** Adds partitions to topics; existing ones do not move. */
export function createPartitionsHandler(services: TopicServices): Handler<typeof apis.createPartitions> {
  return {
    api: apis.createPartitions,
    async handle(request, context) {
      const repeated = repeatedNames(request.topics);
      const mayAlter = ({ name }: { readonly name: string }): boolean =>
        services.authorizer.allows(context, 'alter', 'topic', name);
      const call = { timeoutMs: changeTimeout(request.timeoutMs) };
      const refusal = growthRefusal(services, request.topics.filter(mayAlter));
      let current: Promise<MetadataState> | undefined;
      const results = await mapElements(
        services.clock,
        distinctNames(request.topics),
        async ({ name, count, assignments }): Promise<GrownTopic> => {
          if (repeated.has(name)) return grown(name, 'INVALID_REQUEST', 'the topic is named twice in one request');
          if (!mayAlter({ name })) return grown(name, 'TOPIC_AUTHORIZATION_FAILED', notAllowed('alter'));
          if (refusal !== undefined) return grown(name, 'POLICY_VIOLATION', refusal);
          // Internal topics cannot grow, because the partition count determines which partition stores a group.
          if (isInternalTopic(name)) return grown(name, 'TOPIC_AUTHORIZATION_FAILED', `${name} is an internal topic`);
          const replicas = assignments?.map(({ brokerIds }) => brokerIds);
          const fields = { name, totalCount: count, ...(replicas !== undefined && { replicas }) };
          try {
            if (storesSchemas(services.config, name)) throw schemasTopicError('INVALID_PARTITIONS');
            // This broker may not know yet that the topic is a queue or is mirrored.
            current ??= services.store.read({ ...call, barrier: true });
            const added = requireGrowth(await current, name, count);
            if (exceedsMutationQuota(context, added, refusableSince.createPartitions))
              return grown(name, mutationRefusal.error, mutationRefusal.message);
            if (request.validateOnly) services.topics.validateGrowth(fields);
            else await services.topics.addPartitions(fields, call);
            return grown(name, 'NONE', null);
          } catch (thrown) {
            return grown(name, placementErrorName(thrown), messageOf(services, thrown));
          }
        },
      );
      return { throttleTimeMs: 0, results };
    },
  };
}

/** @returns the number of partitions to add @throws MetadataError for a queue or a mirrored topic, or if the topic has as many partitions already */
function requireGrowth(state: MetadataState, name: string, count: number): number {
  const topic = state.topics.get(name);
  if (topic === undefined) return 0;
  if (isQueue(topic.configs)) {
    const message = `partitions cannot be added to the queue ${name}, because they decide which job ids are taken; create a new queue`;
    throw new MetadataError('INVALID_PARTITIONS', message);
  }
  const mirror = topic.configs.get('mirror.name');
  if (mirror) {
    const message = `partitions cannot be added to ${name} while the mirror ${mirror} copies it; add them in the source cluster`;
    throw new MetadataError('INVALID_PARTITIONS', message);
  }
  const present = topic.partitions.length;
  if (count > present) return count - present;
  const message = `topic ${name} has ${present} partitions, and ${count} were asked for; allowed: more than ${present}, because partitions cannot be removed`;
  throw new MetadataError('INVALID_PARTITIONS', message);
}

function grown(name: string, error: ErrorName, errorMessage: string | null): GrownTopic {
  return { name, errorCode: errorCode(error), errorMessage };
}

/** Returns the error of a request that exceeds a limit, or undefined. */
function growthRefusal(
  { store }: TopicServices,
  topics: readonly { readonly name: string; readonly count: number }[],
): string | undefined {
  if (topics.length > maxTopicsPerRequest)
    return `the request names ${topics.length} topics; one may grow at most ${maxTopicsPerRequest}`;
  const asked = topics.reduce((sum, { name, count }) => {
    const added = count - (store.state.topics.get(name)?.partitions.length ?? count);
    return sum + Math.max(added, 0);
  }, 0);
  if (asked <= maxPartitionsPerRequest) return undefined;
  return `the request asks for ${asked} more partitions; one may create at most ${maxPartitionsPerRequest}`;
}
