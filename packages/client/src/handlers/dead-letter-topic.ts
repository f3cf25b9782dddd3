import { apis } from '@streambus/kafka';
import { fallbackTo, reportIfProgrammingError, warnOnce } from '@streambus/runtime';
import { configTypes } from '../admin/operations/configs.ts';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { protocolError } from '../support/errors/protocol-error.ts';
import { warnOrRefuse } from '../support/options/strict.ts';

/** Lets a broker create the topic. @throws ClientError if it stays missing, or the user may not see it */
export async function requireDeadLetterTopic(link: ClusterLink, name: string, signal: AbortSignal): Promise<void> {
  await link.topic(name, { mayCreate: true, timeoutMs: Infinity, signal }).catch((thrown: unknown) => {
    if (!(thrown instanceof ClientError)) throw thrown;
    if (!isAboutTopic(thrown)) return;
    const hint = thrown.code === 'CLIENT_DENIED' ? '' : '; create it, or set auto.create.topics.enable on the brokers';
    throw new ClientError(thrown.code, `cannot use the deadLetterTopic: ${thrown.message}${hint}`, { cause: thrown });
  });
}

/** Creates nothing, because the application may be about to create the topic with its own settings. Never rejects. */
export async function warnOfDeadLetterTopic(link: ClusterLink, name: string, signal: AbortSignal): Promise<void> {
  link.createOnDemand(name);
  const request = { topics: [{ name }], allowAutoTopicCreation: false };
  const response = await link
    .retry(`find the topic ${name}`, () => link.callAnyBroker(apis.metadata, request), { timeoutMs: Infinity, signal })
    .catch((thrown: unknown) => void reportIfProgrammingError(thrown));
  const errorCode = response?.topics[0]?.errorCode;
  if (!errorCode) return;
  const error = protocolError(`cannot use the deadLetterTopic ${name}`, errorCode);
  if (!isAboutTopic(error)) return;
  const message =
    error.code === 'CLIENT_DENIED'
      ? error.message
      : `the deadLetterTopic ${name} does not exist; create it before a record fails, unless brokers create topics automatically`;
  warnOrRefuse(link.settings, new ClientError(error.code, message));
}

/** The dead-letter topics whose settings each client has asked for. */
const checkedTopics = new WeakMap<ClusterLink, Set<string>>();

/** Asks once, at the first dead letter, because a consumer does not need the DescribeConfigs permission. Never rejects. */
export async function warnIfCompacted(link: ClusterLink, name: string): Promise<void> {
  const checked = checkedTopics.get(link) ?? new Set();
  if (checked.has(name)) return;
  checkedTopics.set(link, checked.add(name));
  const resources = [{ resourceType: configTypes.topic, resourceName: name, configurationKeys: ['cleanup.policy'] }];
  const response = await link.callAnyBroker(apis.describeConfigs, { resources }).catch(fallbackTo(undefined));
  if (response?.results[0]?.configs[0]?.value?.includes('compact'))
    warnOnce(
      `the deadLetterTopic ${name} is compacted, so it keeps only the last dead letter of each key; set its cleanup.policy to delete`,
    );
}

/** The consumer's source handles other failures. */
function isAboutTopic({ code }: ClientError): boolean {
  return code === 'CLIENT_TOPIC_MISSING' || code === 'CLIENT_DENIED';
}
