import { ClientError } from '@streambus/client/parts';
import { MetadataError, type MetadataState } from '@streambus/metadata';
import { mapLimited, nameSome } from '@streambus/runtime';
import { inventory, type MirroredKind } from '@streambus/service/inventory';
import { describeOtherSource, needsAcceptance, sourceMarks } from '../acls/source-marks.ts';
import { type Difference, difference, wait } from '../comparison/find-missing.ts';
import { fingerprint, maxMarks } from '../definition/marks.ts';
import { changeCommand, type MirrorDefinition, marksKeyOf } from '../definition/mirror-definition.ts';
import type { SourceCluster, SourceIdentity } from '../source/source-cluster.ts';
import { quotas, settingsOf } from './configured-kinds.ts';
import type { ItemDependencies, ItemKind, SourceItems } from './item-kind.ts';
import { planItems } from './plan-items.ts';
import { users } from './users.ts';

/** How a mirror copies and compares each kind of the inventory: as named items, or in the given directory. */
const copiers: Readonly<Record<MirroredKind, ItemKind | string>> = {
  topic: 'topics',
  settings: 'topics',
  'remote-storage': 'topics',
  records: 'copying',
  queues: 'copying',
  schemas: 'copying',
  groups: 'groups',
  acls: 'acls',
  schedule: 'kinds/topic-state.ts',
  delayed: 'kinds/topic-state.ts',
  users,
  quotas,
  'group-settings': settingsOf('group'),
  'client-metrics': settingsOf('clientMetrics'),
};

type Kind = ItemKind & { readonly name: string; readonly title: string };

const kinds = inventory.flatMap(({ name, title, mirror }): Kind[] => {
  const copier = mirror === 'copied' ? copiers[name as MirroredKind] : '';
  return typeof copier === 'string' ? [] : [{ ...copier, name, title }];
});

const maxConcurrent = 20;

/** The items of each kind in the source cluster, or why they are unknown. */
export type SourceKinds = ReadonlyMap<Kind, SourceItems | Difference>;

/** Nothing unless the mirror copies everything. */
export async function readKinds(
  { also }: MirrorDefinition,
  source: SourceCluster,
  state: MetadataState,
): Promise<SourceKinds> {
  const read = async (kind: Kind): Promise<SourceItems | Difference> => {
    try {
      const here = kind.here(state);
      return await source.itemsOfMajority(kind.title, (broker) => kind.there(broker, source, here));
    } catch (thrown) {
      if (!(thrown instanceof ClientError)) throw thrown;
      const isDenied = thrown.kafkaError === 'CLUSTER_AUTHORIZATION_FAILED';
      const remedy = isDenied ? `grant the mirror's user the ${kind.permission} permission on the source cluster` : '';
      const text = `${kind.title} cannot be compared${isDenied ? '' : `: ${thrown.message}`}`;
      return difference(kind.name, text, { remedy, isTemporary: thrown.retriable });
    }
  };
  const wanted = also.includes('all') ? kinds : [];
  return new Map(await Promise.all(wanted.map(async (kind) => [kind, await read(kind)] as const)));
}

/** Compares one kind with the present state of this cluster. */
function plan(dependencies: ItemDependencies, mirror: string, kind: Kind, there: SourceItems, source: SourceIdentity) {
  const { state } = dependencies.store;
  const stored = state.resourceConfigs.mirror.get(mirror)?.get(marksKeyOf(kind.name)) ?? '';
  const marks = new Set(stored.split(','));
  const here = kind.here(state);
  const isKept = kind.kept?.(state);
  for (const name of here.keys()) if (!there.has(name) && isKept?.(name)) marks.delete(fingerprint(name));
  const planned = planItems(there, here, marks, (name) => kind.protection?.(dependencies, name));
  const changes = { add: planned.add, remove: [...planned.replace, ...planned.remove] };
  // Undefined if the changes may be made. An empty string holds back only the marks.
  let obstacle: string | undefined;
  if (there.size > maxMarks)
    obstacle = `the source cluster has ${there.size} ${kind.title}; up to ${maxMarks} can be copied`;
  else if (needsAcceptance(source, marks, changes)) obstacle = describeOtherSource(mirror, changes, kind.title);
  const copies = [
    ...[...here.keys()].map(fingerprint).filter((mark) => marks.has(mark)),
    ...planned.add.map(fingerprint),
  ];
  return { ...planned, obstacle, stored, marks: [...copies.sort(), ...sourceMarks(source)].join(',') };
}

/** Names every item that differs. */
export function compareKinds(
  dependencies: ItemDependencies,
  mirror: string,
  { kinds: read, identity }: { readonly kinds: SourceKinds; readonly identity: SourceIdentity },
): readonly Difference[] {
  return [...read].flatMap(([kind, there]) => {
    if ('message' in there) return [there];
    const { add, replace, remove, uncopied, obstacle } = plan(dependencies, mirror, kind, there, identity);
    const describe = (name: string, text: string, remedy: string, isTemporary = false): Difference => {
      const item = kind.label?.(name) ?? name;
      return difference(kind.name, `${kind.title}: ${item} ${text}`, { item, remedy, isTemporary });
    };
    const remedy = obstacle ?? wait;
    return [
      ...Array.from(uncopied, ([name, reason]) => describe(name, 'is not copied', reason)),
      ...[...add, ...replace].map((name) => describe(name, 'is not copied', remedy, obstacle === undefined)),
      ...remove.map((name) => describe(name, 'was deleted in the source cluster', remedy, obstacle === undefined)),
    ];
  });
}

/**
 * Copies the items of all kinds once.
 *
 * @param confirmAcls - copies the ACLs, and resolves with whether this cluster has all of them. New users wait for that.
 * @returns why this cluster has refused some; empty if it has not
 * @throws ClientError, MetadataError
 */
export async function copyKinds(
  dependencies: ItemDependencies,
  definition: MirrorDefinition,
  source: SourceCluster,
  confirmAcls: () => Promise<boolean>,
): Promise<string> {
  const { clock, store } = dependencies;
  const { name: mirror } = definition;
  const settings = store.state.resourceConfigs.mirror.get(mirror);
  if (settings === undefined || !definition.also.includes('all') || source.isUnconfirmed) return '';
  const read = await readKinds(definition, source, store.state);
  // Afterwards, so that the identity is not that of a cluster which was replaced meanwhile.
  await source.refresh();
  const refusals: string[] = [];
  for (const [kind, all] of read) {
    if ('message' in all) continue;
    const gated = kind.grantsAccess === true ? plan(dependencies, mirror, kind, all, source.identity).add : [];
    const held = new Set(gated.length === 0 || (await confirmAcls()) ? [] : gated);
    if (held.size > 0) refusals.push(`new ${kind.title} are not copied until the ACLs are`);
    const there = new Map([...all].filter(([name]) => !held.has(name)));
    const { add, replace, remove, obstacle, stored, marks } = plan(dependencies, mirror, kind, there, source.identity);
    if (obstacle !== undefined || add.length + replace.length + remove.length + Number(marks !== stored) === 0)
      continue;
    // The marks come first, because a copy without its mark would never change. The write fails if the mirror has changed.
    const command = changeCommand({ ...definition, settings }, [
      { operation: 'set', key: marksKeyOf(kind.name), value: marks },
    ]);
    if ((await store.submit(command)).status !== 'applied') break;
    await mapLimited(clock, [...add, ...replace, ...remove], maxConcurrent, async (name) => {
      const value = there.get(name);
      try {
        await kind.write(dependencies, name, typeof value === 'string' ? value : undefined);
      } catch (thrown) {
        if (!(thrown instanceof MetadataError)) throw thrown;
        refusals.push(`${kind.title}: ${kind.label?.(name) ?? name} cannot be copied (${thrown.message})`);
      }
    });
  }
  return nameSome(refusals);
}

/**
 * In a failback, the items that both clusters have count as copies. One that only this cluster has may be its own, or
 * deleted in the source since the failover, so it stays and is named.
 *
 * @returns the first marks as settings of the mirror, and advice
 */
export async function adoptKinds(
  dependencies: ItemDependencies,
  definition: MirrorDefinition,
  source: SourceCluster,
): Promise<{ readonly settings: ReadonlyMap<string, string>; readonly advice: readonly string[] }> {
  const { state } = dependencies.store;
  const settings = new Map<string, string>();
  const advice: string[] = [];
  const nameOwn = (title: string, own: readonly string[]): void => {
    if (own.length > 0)
      advice.push(
        `${title} that the source lacks stay here; remove them if they were deleted there: ${own.join(', ')}`,
      );
  };
  for (const [kind, there] of await readKinds(definition, source, state)) {
    if ('message' in there) continue;
    const names = [...kind.here(state).keys()].filter((name) => kind.protection?.(dependencies, name) === undefined);
    const shared = names.filter((name) => typeof there.get(name) === 'string').slice(0, maxMarks);
    settings.set(marksKeyOf(kind.name), [...shared.map(fingerprint).sort(), ...sourceMarks(source.identity)].join(','));
    const own = names.filter((name) => !there.has(name)).map((name) => kind.label?.(name) ?? name);
    nameOwn(kind.title, own);
  }
  return { settings, advice };
}
