import { copiedPartsOf, partsKey } from '@streambus/broker-api';
import { ClientError } from '@streambus/client/parts';
import { schemasTopicName } from '@streambus/kafka';
import {
  type ConfigureTopicCommand,
  type ConfigValues,
  conditionsFromLevel,
  copiedOffsetsOf,
  type MetadataState,
  metadataLevel,
  type Topic,
} from '@streambus/metadata';
import { extras, type MirrorDefinition, mirrorSettings } from '../definition/mirror-definition.ts';
import { createTopicFilter, splitPatterns } from '../definition/name-patterns.ts';
import { optionOf } from '../definition/parts.ts';
import type { SourceCluster } from '../source/source-cluster.ts';
import { followsDelays, partsChange } from '../topics/copied-parts.ts';
import { topicMarks } from '../topics/topic-marks.ts';

/** What a new mirror learns from the mirror that has copied its topics in the other direction. */
export interface Inherited {
  /** The request, with the parts of that mirror which it does not mention. */
  readonly given: ConfigValues;
  /** The topics whose schedules and delayed records the source cluster has taken over. */
  readonly handedOver: ReadonlySet<string>;
}

/** A failback copies what the first mirror did. @throws ClientError */
export async function inheritParts(
  source: SourceCluster,
  definition: MirrorDefinition,
  given: ConfigValues,
  { state, mayTruncate }: { readonly state: MetadataState; readonly mayTruncate: boolean },
): Promise<Inherited> {
  const isWanted = createTopicFilter(definition.topics);
  // The operator may have deleted the topics of a failback here, so that they are copied again.
  const names = [...source.topics.keys()].filter(
    (name) => (isWanted(name) || name === schemasTopicName) && (mayTruncate || state.topics.has(name)),
  );
  const { settings } = await source.settingsOf(names, [topicMarks.copied, partsKey]);
  const copies = new Map(
    [...settings].flatMap(([name, { own }]) => (isCopyOf(state.topics.get(name), own) ? [[name, own] as const] : [])),
  );
  const firsts = [...copies].filter(([name]) => isWanted(name)).map(([, own]) => copiedPartsOf(own));
  const handedOver = new Set([...copies].filter(([, own]) => followsDelays(own)).map(([name]) => name));
  if (firsts.length === 0) return { given, handedOver };

  const parts = new Set(firsts.flatMap((first) => first.parts));
  if (parts.has('acls') && !parts.has('all') && (await hasNoAuthorizer(source))) parts.delete('acls');
  // Another failback may have the schemas already. Mirrors of earlier versions have noted no parts.
  const ownSchemas = state.topics.get(schemasTopicName);
  const hasSchemas = ownSchemas === undefined ? parts.has('schemas') : copies.has(schemasTopicName);
  const mayCopyAll =
    metadataLevel(state) >= conditionsFromLevel && !extras.some((part) => given.get(optionOf(part)) === 'false');
  const inherited = extras.filter((part) => parts.has(part) && (part !== 'all' || mayCopyAll));
  const groups = [...new Set(firsts.flatMap((first) => splitPatterns(first.groups)))].join(',');
  const defaults = inherited.map((part): readonly [string, string] => [optionOf(part), 'true']);
  // Without the option, `all` implies the schemas.
  if (hasSchemas || (inherited.includes('all') && !definition.also.includes('all')))
    defaults.push([optionOf('schemas'), String(hasSchemas)]);
  return {
    given: new Map([...defaults, ...(groups === '' ? [] : [[mirrorSettings.groups, groups] as const]), ...given]),
    handedOver,
  };
}

/** Whether a source topic is the stopped copy of this one, and has not been copied back. */
function isCopyOf(here: Topic | undefined, there: ConfigValues): boolean {
  const copied = copiedOffsetsOf(there);
  if (copied === undefined || here === undefined) return copied !== undefined;
  const isCopiedBack = copiedOffsetsOf(here.configs)?.ends.some((end, at) => end > (copied.ends[at] ?? 0));
  return copied.topicId === here.topicId && !here.configs.has(topicMarks.name) && isCopiedBack !== true;
}

/** A denied listing is left to the checks of the new mirror, which name the permission. */
async function hasNoAuthorizer(source: SourceCluster): Promise<boolean> {
  try {
    return (await source.accessRules()) === undefined;
  } catch (thrown) {
    if (thrown instanceof ClientError) return false;
    throw thrown;
  }
}

/**
 * Replaces the notes that an earlier mirror has left on topics that fail back. Their schedules and delayed records
 * give way to the source's only if it has taken them over.
 */
export function withParts(
  commands: readonly ConfigureTopicCommand[],
  state: MetadataState,
  definition: MirrorDefinition,
  { handedOver }: Inherited,
): readonly ConfigureTopicCommand[] {
  if (metadataLevel(state) < conditionsFromLevel) return commands;
  return commands.map((command) => {
    const change = partsChange(definition, definition.also.includes('all') && handedOver.has(command.name));
    return { ...command, changes: [...command.changes, change] };
  });
}
