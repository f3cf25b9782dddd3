import { apis, type DeleteTopicsResponseInput, type ErrorName, errorCode, isInternalTopic } from '@streambus/kafka';
import type { Topic } from '@streambus/metadata';
import { describeProtection, isProtected } from '@streambus/metadata/internal';
import { fallbackTo, mapInTurns, SerialQueue } from '@streambus/runtime';
import type { Handler, RequestContext } from '@streambus/server';
import { storesSchemas } from '../configs/schemas-topic.ts';
import { exceedsMutationQuota, mutationRefusal } from '../quotas/mutation-quota.ts';
import { changeTimeout } from '../responses/change-timeout.ts';
import { metadataErrorName } from '../responses/metadata-errors.ts';
import { noTopicId } from '../responses/topic-id.ts';
import { maxTopicsPerRequest, messageOf, notAllowed, refusableSince, type TopicServices } from './topic-changes.ts';

type DeletedTopic = DeleteTopicsResponseInput['responses'][number];

/**
 * Lets services finish their work on topics that are about to be deleted. It ends within `timeoutMs`, and never fails.
 *
 * @returns whether the backup has saved the topics
 */
export type PrepareDeletion = (topics: readonly Topic[], timeoutMs: number) => Promise<boolean>;

/** Deletes topics by name or, from version 6, by id. */
export function deleteTopicsHandler(
  services: TopicServices,
  prepare: PrepareDeletion,
): Handler<typeof apis.deleteTopics> {
  /** By the signal of their connection. */
  const queues = new WeakMap<AbortSignal, SerialQueue>();
  return {
    api: apis.deleteTopics,
    // The requests of a connection are prepared together, so that they share an upload, and take effect in order.
    pipelined: true,
    async handle(request, context) {
      const { apiVersion } = context;
      const wanted =
        apiVersion >= 6 ? request.topics : request.topicNames.map((name) => ({ name, topicId: noTopicId }));
      if (!services.config.deleteTopicEnable) {
        // Before version 3 the protocol had no error for it.
        const disabled = errorCode(apiVersion >= 3 ? 'TOPIC_DELETION_DISABLED' : 'INVALID_REQUEST');
        const errorMessage = 'delete.topic.enable is false';
        return { responses: wanted.map((topic) => ({ ...topic, errorCode: disabled, errorMessage })) };
      }
      if (wanted.length > maxTopicsPerRequest) {
        return {
          responses: wanted.map((topic) => ({
            ...topic,
            errorCode: errorCode('POLICY_VIOLATION'),
            errorMessage: `the request names ${wanted.length} topics; one may delete at most ${maxTopicsPerRequest}`,
          })),
        };
      }
      const call = { timeoutMs: changeTimeout(request.timeoutMs) };
      const refused = wanted.map((topic) => deletionRefusal(services, context, topic));
      const allowed = wanted.filter((_, index) => refused[index] === undefined);
      const { topics, topicNamesById } = services.store.state;
      const existing = allowed.flatMap(
        ({ name, topicId }) => topics.get(name ?? topicNamesById.get(topicId) ?? '') ?? [],
      );
      // The other half of the client's timeout is for the deletion.
      const prepared = prepareUnprotected(services, prepare, existing, call.timeoutMs / 2);
      const queue = queues.get(context.signal) ?? new SerialQueue();
      queues.set(context.signal, queue);
      return queue.run(async () => {
        // The client has stopped waiting, and the names may belong to new topics by now.
        context.signal.throwIfAborted();
        const savedIds = await prepared;
        const deletions = await mapInTurns(services.clock, groupedByTopic(services, allowed), (group) =>
          group.length > 1
            ? refusedTwice(group)
            : Promise.all(group.map((topic) => deleteTopic(services, topic, call, context))),
        );
        const responses = [...(await Promise.all(deletions)).flat(), ...refused.filter((each) => each !== undefined)];
        if (!request.includeBackup) return { responses };
        if (services.config.backupLocation === undefined) return { responses, backup: 'none' };
        const isSaved = responses.every((each) => each.errorCode !== 0 || savedIds.has(each.topicId ?? noTopicId));
        return { responses, backup: isSaved ? 'saved' : 'unsaved' };
      });
    },
  };
}

/** The state machine refuses protected topics, so nothing waits for their upload. @returns the ids of the saved topics */
async function prepareUnprotected(
  { store }: TopicServices,
  prepare: PrepareDeletion,
  topics: readonly Topic[],
  timeoutMs: number,
): Promise<ReadonlySet<string>> {
  // This broker may not know yet that a protection was lifted.
  const current = topics.some(({ configs }) => isProtected(configs))
    ? await store.read({ barrier: true, timeoutMs: Math.ceil(timeoutMs / 2) }).catch(fallbackTo(undefined))
    : undefined;
  const unprotected = topics.filter(({ name }) => !isProtected(current?.topics.get(name)?.configs ?? new Map()));
  const isSaved = unprotected.length > 0 && (await prepare(unprotected, timeoutMs));
  return new Set(isSaved ? unprotected.map(({ topicId }) => topicId) : []);
}

/**
 * The response for a topic that the client may not delete; undefined if it may. It reveals neither whether a topic that
 * the client may not describe exists, nor which name belongs to an id.
 */
function deletionRefusal(
  { store: { state }, authorizer }: TopicServices,
  context: RequestContext,
  { name: givenName, topicId }: NamedTopic,
): DeletedTopic | undefined {
  // Giving both is an error, regardless of permissions.
  if (givenName !== null && topicId !== noTopicId) return undefined;
  const name = givenName ?? state.topicNamesById.get(topicId);
  if (name === undefined || authorizer.allows(context, 'delete', 'topic', name)) return undefined;
  const isVisible = authorizer.allows(context, 'describe', 'topic', name);
  const isUnknown = isVisible && !state.topics.has(name);
  return {
    name: isVisible ? name : givenName,
    topicId,
    errorCode: errorCode(isUnknown ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'TOPIC_AUTHORIZATION_FAILED'),
    errorMessage: isUnknown ? `there is no topic ${name}` : notAllowed('delete'),
  };
}

interface NamedTopic {
  readonly name: string | null;
  readonly topicId: string;
}

/** Groups entries for the same topic, by name or by id. An entry with neither or both stands alone. */
function groupedByTopic({ store }: TopicServices, wanted: readonly NamedTopic[]): readonly NamedTopic[][] {
  const groups = Map.groupBy(wanted, (topic) => {
    const isValid = (topic.name === null) !== (topic.topicId === noTopicId);
    const name = topic.name ?? store.state.topicNamesById.get(topic.topicId) ?? topic.topicId;
    return isValid ? name : topic;
  });
  return [...groups.values()];
}

/** A request that names a topic twice is probably a mistake, so the topic is not deleted. */
function refusedTwice(group: readonly NamedTopic[]): DeletedTopic[] {
  const name = group.find((topic) => topic.name !== null)?.name ?? null;
  const topicId = group.find((topic) => topic.topicId !== noTopicId)?.topicId ?? noTopicId;
  const errorMessage = 'the topic is named twice in one request';
  return [{ name, topicId, errorCode: errorCode('INVALID_REQUEST'), errorMessage }];
}

async function deleteTopic(
  services: TopicServices,
  wanted: NamedTopic,
  call: { readonly timeoutMs: number },
  context: RequestContext,
): Promise<DeletedTopic> {
  const { state } = services.store;
  const byId = wanted.name === null;
  const name = wanted.name ?? state.topicNamesById.get(wanted.topicId);
  const makeResponse = (error: ErrorName, errorMessage: string | null): DeletedTopic => ({
    name: name ?? null,
    topicId: byId ? wanted.topicId : (state.topics.get(name ?? '')?.topicId ?? noTopicId),
    errorCode: errorCode(error),
    errorMessage,
  });
  if (byId === (wanted.topicId === noTopicId))
    return makeResponse('INVALID_REQUEST', 'a topic is deleted by its name or by its id');
  if (name === undefined) return makeResponse('UNKNOWN_TOPIC_ID', `there is no topic with the id ${wanted.topicId}`);
  if (isInternalTopic(name)) return makeResponse('TOPIC_AUTHORIZATION_FAILED', `${name} is an internal topic`);
  if (storesSchemas(services.config, name) && !services.config.deleteSchemasTopicEnable) {
    const message = `${name} stores the schema registry; to replace it by a mirror or a restore, first set delete.schemas.topic.enable=true`;
    return makeResponse('POLICY_VIOLATION', message);
  }
  const partitions = state.topics.get(name)?.partitions.length;
  if (partitions !== undefined && exceedsMutationQuota(context, partitions, refusableSince.deleteTopics))
    return makeResponse(mutationRefusal.error, mutationRefusal.message);
  try {
    await services.topics.delete({ name, ...(byId && { topicId: wanted.topicId }) }, call);
    return makeResponse('NONE', null);
  } catch (thrown) {
    const error = metadataErrorName(thrown);
    const message = messageOf(services, thrown);
    // The refusal has no code of its own, because the codes are a public union.
    return makeResponse(message.includes(describeProtection(name)) ? 'POLICY_VIOLATION' : error, message);
  }
}
