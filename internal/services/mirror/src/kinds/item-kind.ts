import type { AdminTransport } from '@streambus/client/admin';
import type { MetadataState } from '@streambus/metadata';
import type { MirrorDependencies } from '../ports/dependencies.ts';
import type { SourceCluster } from '../source/source-cluster.ts';

/** An item of the source cluster whose content cannot be read. */
export interface Unreadable {
  readonly remedy: string;
  /** Whether an item that was created here takes its place, because no permission would let the mirror read it. */
  readonly isReplaceable?: boolean;
}

/** Items by name. Equal items have equal strings. */
export type Items = ReadonlyMap<string, string>;
export type SourceItems = ReadonlyMap<string, string | Unreadable>;

export type ItemDependencies = Pick<MirrorDependencies, 'clock' | 'store' | 'superUsers' | 'replaceSettings'>;

/** A kind of state that consists of named items in the metadata. */
export interface ItemKind {
  /** The permission on the source cluster that its listing needs. */
  readonly permission: string;
  /** Whether a new item gets access that ACLs may have to restrict. */
  readonly grantsAccess?: boolean;
  /** Lists the items of one source broker. @throws ClientError unless the list is complete */
  there(broker: AdminTransport, source: SourceCluster, here: Items): Promise<SourceItems>;
  here(state: MetadataState): Items;
  /** @param value - undefined to delete the item @throws MetadataError */
  write(dependencies: ItemDependencies, name: string, value: string | undefined): Promise<unknown>;
  /** Why an item is never written, if so. */
  protection?(dependencies: ItemDependencies, name: string): string | undefined;
  /** Selects the items that stay here when the source deletes them. They are this cluster's own from then on. */
  kept?(state: MetadataState): (name: string) => boolean;
  /** For people. Default: the name. */
  label?(name: string): string;
}

/** The string of an item that consists of settings. */
export function encodeEntries(entries: Iterable<readonly [string, unknown]>): string {
  return JSON.stringify([...entries].sort(([one], [other]) => (one < other ? -1 : 1)));
}
