import type { MetadataState } from '@streambus/metadata';
import { inventory, type MetadataPart } from '@streambus/service/inventory';
import { Violation } from '../../invariants/invariant.ts';
import type { Site } from '../stage/site.ts';
import type { Moment } from './moment.ts';

/** Values by kind and name, such as `users shop`. */
export type Items = ReadonlyMap<string, string>;

export const copiesComplete = 'Copies Are Complete';

/** A topic outside of the ledger, for schedules and changes of settings. */
export const ownTopic = 'reports';
export const ownSetting = 'segment.jitter.ms';

/** The parts of the metadata that both a mirror and a backup copy. The ledger follows topics. */
const copiedParts = inventory.flatMap(({ name, metadata = [], mirror, backup }) =>
  mirror === 'copied' && backup === 'copied' && name !== 'topic' ? metadata.map((part) => ({ name, part })) : [],
);

type Copy = Pick<Site, 'name' | 'metadata'>;

export function itemsOf({ metadata }: Copy): Items {
  const items = new Map<string, string>();
  if (metadata === undefined) return items;
  for (const { name, part } of copiedParts)
    for (const [key, value] of entriesOf(metadata, part)) items.set(`${name} ${key}`, textOf(value));
  const setting = metadata.topics.get(ownTopic)?.configs.get(ownSetting);
  if (setting !== undefined) items.set(`settings ${ownTopic}`, setting);
  return items;
}

function entriesOf(state: MetadataState, part: MetadataPart): Iterable<readonly [string, unknown]> {
  return part.split('.').reduce<object>((parent, key) => Reflect.get(parent, key), state) as Iterable<
    [string, unknown]
  >;
}

function textOf(value: unknown): string {
  return JSON.stringify(value, (_key, one) => {
    if (one instanceof Map) return [...one].sort();
    return ArrayBuffer.isView(one) || one?.type === 'Buffer' ? Buffer.from(one).toString('hex') : one;
  });
}

/** Every state that the users, ACLs, quotas and settings of one cluster have had. */
export class ItemHistory {
  readonly #states: { readonly items: Items; confirmed?: Moment }[] = [{ items: new Map() }];

  constructor(site: Site) {
    site.onMetadata(() => {
      const items = itemsOf(site);
      if (textOf(items) !== textOf(this.#states.at(-1)?.items)) this.#states.push({ items });
    });
  }

  /** A client has been told that the present state is stored. */
  confirm(now: Moment): void {
    const state = this.#states.at(-1);
    if (state !== undefined) state.confirmed ??= now;
  }

  /**
   * Checks that each item of a copy is as in the last state that is due, or as in a later one.
   *
   * @param own - for the target of a mirror: what it had before a failback, and may keep if this cluster lacks it
   */
  check(claim: string, copy: Copy, isDue: (confirmed: Moment) => boolean, own?: Items): void {
    const due = this.#states.findLastIndex(({ confirmed }) => confirmed !== undefined && isDue(confirmed));
    const allowed = this.#states.slice(Math.max(0, due)).map(({ items }) => items);
    const found = itemsOf(copy);
    for (const name of new Set([found, ...allowed].flatMap((items) => [...items.keys()]))) {
      const values = new Set(allowed.map((items) => items.get(name)));
      // Clients of a target can add items, as a worker does with the settings of its group.
      const isOwn = own !== undefined && (own.has(name) || !this.#states.some(({ items }) => items.has(name)));
      if (values.has(found.get(name)) || (values.has(undefined) && isOwn)) continue;
      const expected = Array.from(values, String).join(' or ');
      throw new Violation(
        copiesComplete,
        `${claim}, and ${name} is ${found.get(name)} in cluster ${copy.name}, not ${expected}`,
      );
    }
  }
}
