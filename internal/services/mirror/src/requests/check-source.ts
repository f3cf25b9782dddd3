import { listGroups } from '@streambus/client/admin';
import { ClientError } from '@streambus/client/parts';
import { isInternalTopic } from '@streambus/kafka';
import { type ConfigValues, conditionsFromLevel, type MetadataState, metadataLevel } from '@streambus/metadata';
import { nameSome } from '@streambus/runtime';
import { type MirrorDefinition, mirrorSettings, readDefinition } from '../definition/mirror-definition.ts';
import { createTopicFilter, literalNames } from '../definition/name-patterns.ts';
import { withSecrets } from '../definition/secret-files.ts';
import type { MirrorDependencies } from '../ports/dependencies.ts';
import { findReturning, type PresentTopics, type ReturningTopic } from '../returning/find-returning.ts';
import { findOlderBroker } from '../returning/legacy-brokers.ts';
import { openSource } from '../source/open-link.ts';
import type { SourceCluster } from '../source/source-cluster.ts';
import { topicMarks } from '../topics/topic-marks.ts';
import { type Findings, Refusal } from './refusal.ts';

type Dependencies = Pick<
  MirrorDependencies,
  'clock' | 'random' | 'logger' | 'store' | 'clusterId' | 'logEndOffsets' | 'effectiveSetting'
>;

/**
 * Opens a temporary connection to the source cluster of a new or changed mirror.
 * @throws Refusal if the mirror would not work
 */
export async function withSource<Result>(
  dependencies: MirrorDependencies,
  definition: MirrorDefinition,
  work: (source: SourceCluster) => Promise<Result>,
): Promise<Result> {
  // Older brokers would connect without credentials.
  if (definition.settings.has(mirrorSettings.secrets) && metadataLevel(dependencies.store.state) < conditionsFromLevel)
    throw new Refusal(
      'UNSUPPORTED_VERSION',
      `secrets in files need metadata level ${conditionsFromLevel}; finish the upgrade`,
    );
  let source: SourceCluster | undefined;
  try {
    source = openSource(await withSecrets(definition, dependencies), dependencies);
    await source.refresh();
    if (source.clusterId === dependencies.clusterId)
      throw new Refusal('INVALID_REQUEST', `${definition.from} is this cluster; name a broker of another one`);
    const hasRules = !definition.also.includes('acls') || (await source.accessRules()) !== undefined;
    if (!hasRules && !definition.also.includes('all'))
      throw new Refusal('INVALID_REQUEST', `${definition.from} has no authorizer, so its ACLs cannot be copied`);
    return await work(source);
  } catch (thrown) {
    if (!(thrown instanceof ClientError)) throw thrown;
    throw new Refusal('INVALID_REQUEST', `${definition.from} cannot be read: ${thrown.message}`);
  } finally {
    source?.close();
  }
}

/**
 * @param wasWanted - topics that need no check
 * @throws Refusal if the user may not read the settings of the mirror's topics
 */
export async function requireSettings(
  definition: MirrorDefinition,
  source: SourceCluster,
  wasWanted: (topic: string) => boolean = () => false,
): Promise<void> {
  const isWanted = createTopicFilter(definition.topics);
  const names = [...source.topics.keys()].filter((name) => isWanted(name) && !wasWanted(name));
  const { problems } = await source.settingsOf(names, [topicMarks.name]);
  if (problems.size === 0) return;
  const reasons = nameSome(Array.from(problems, ([name, problem]) => `${name} (${problem})`));
  throw new Refusal('INVALID_REQUEST', `topics cannot be copied without their settings: ${reasons}`);
}

/**
 * Warns about the names without a pattern that select nothing. That is no error, because most can appear later.
 *
 * @param requested - the settings as the operator gave them, without the topics that options imply
 */
export async function describeUnmatchedNames(
  requested: ConfigValues,
  source: SourceCluster,
): Promise<readonly string[]> {
  const { topics, groups } = readDefinition('', requested);
  const unlisted = literalNames(topics).filter((name) => !source.topics.has(name));
  const internal = unlisted.filter((name) => isInternalTopic(name));
  const absent = unlisted.filter((name) => !isInternalTopic(name) && !source.unreadable.has(name));
  return [
    internal.length > 0 && `internal topics are never copied: ${nameSome(internal)}`,
    absent.length > 0 &&
      `the source cluster lists no topic ${nameSome(absent)}; check --topics and the permissions of the mirror's user`,
    await describeAbsentGroups(groups, source),
  ].flatMap((line) => line || []);
}

async function describeAbsentGroups(patterns: string, { link }: SourceCluster): Promise<string> {
  const names = literalNames(patterns);
  if (names.length === 0) return '';
  const { groups, errors } = await listGroups(link, [...link.view.brokers.keys()]);
  const absent = names.filter((name) => !groups.some(({ group }) => group === name));
  if (absent.length === 0 || errors.size > 0) return '';
  return `the source cluster lists no group ${nameSome(absent)}; check --groups and the permissions of the mirror's user`;
}

/**
 * Finds the topics of this cluster that fail back, that is, start following the source cluster.
 *
 * @throws Refusal if other topics conflict, if a broker is not upgraded, or if truncation was not allowed
 */
export async function requireReturning(
  dependencies: Dependencies,
  definition: MirrorDefinition,
  source: SourceCluster,
  mayTruncate: boolean,
): Promise<PresentTopics> {
  const { state } = dependencies.store;
  const isWanted = createTopicFilter(definition.topics);
  const present = [...source.topics.keys()].filter((topic) => isWanted(topic) && state.topics.has(topic));
  const found = await findReturning(definition, source, present, dependencies);
  const { returning, problems, uncopied } = found;
  if (problems.length > 0) throw inTheWay({ advice: problems, uncopied });
  if (returning.length === 0) return found;
  const older = findOlderBroker(state);
  if (older !== undefined)
    throw new Refusal('INVALID_REQUEST', `broker ${older} must be upgraded before topics can fail back`);
  if (mayTruncate) return found;
  const names = nameSome(returning.map(({ topic }) => topic.name));
  const advice =
    uncopied.length === 0
      ? 'add --truncate to let them follow it; nothing would be removed now'
      : 'save the records with --save-to DIR, and then add --truncate to remove them and let the topics follow';
  const message = `the source cluster has copied topics from this one: ${names}`;
  throw new Refusal('TOPIC_ALREADY_EXISTS', message, { advice: [advice], uncopied });
}

/**
 * The commands of a failback identify topics by name, and would truncate one that was created again since its check.
 *
 * @throws Refusal if a topic was replaced, or has got another mirror
 */
export function requireUnchanged(
  { topics }: Pick<MetadataState, 'topics'>,
  returning: readonly ReturningTopic[],
): void {
  const changed = returning.flatMap(({ topic: { name, topicId } }) => {
    const now = topics.get(name);
    return now?.topicId === topicId && !now.configs.has(topicMarks.name) ? [] : [name];
  });
  if (changed.length === 0) return;
  throw new Refusal('INVALID_REQUEST', `topics have changed meanwhile: ${nameSome(changed)}; repeat the command`);
}

/**
 * Checks the topics that a mirror copies only after a change.
 *
 * @throws Refusal if they exist in this cluster: they would stay as they are
 */
export async function requireAbsent(
  dependencies: Dependencies,
  before: MirrorDefinition,
  definition: MirrorDefinition,
  source: SourceCluster,
): Promise<void> {
  const { store } = dependencies;
  const wasWanted = createTopicFilter(before.topics);
  const isWanted = createTopicFilter(definition.topics);
  const present = [...source.topics.keys()].filter((name) => {
    const own = store.state.topics.get(name);
    return own !== undefined && own.configs.get(topicMarks.name) !== before.name && isWanted(name) && !wasWanted(name);
  });
  const { returning, problems, uncopied } = await findReturning(definition, source, present, dependencies);
  const copied = returning.map(({ topic }) => `${topic.name} was copied from here; create a mirror of its own for it`);
  if (problems.length + copied.length > 0) throw inTheWay({ advice: [...problems, ...copied], uncopied });
}

function inTheWay(findings: Findings): Refusal {
  const message =
    'topics of this cluster cannot follow the source cluster, even with --truncate; --topics selects others';
  return new Refusal('TOPIC_ALREADY_EXISTS', message, findings);
}
