import {
  checkArgument,
  checkFields,
  type Disk,
  defineOptions,
  is,
  type OptionsReader,
  type Rule,
} from '@streambus/runtime';
import * as z from 'zod/mini';
import { defaultDisk } from '../context/default-disk.ts';
import { invalidOption } from '../context/option-schemas.ts';
import type { Journal } from '../journal/journal.ts';
import { LogJournal } from '../journal/log-journal.ts';
import { type LogResources, type LogResourcesOptions, SharedResources } from '../resources/log-resources.ts';

const mebibyte = 1024 * 1024;

const readOptions: OptionsReader<LogResourcesOptions, Required<LogResourcesOptions>> = defineOptions(
  'createLogResources',
  () =>
    z.object({
      maxOpenFiles: z._default(z.custom<number>(...is.integer(0)), 256),
      maxTailCacheBytes: z._default(z.custom<number>(...is.integer(0)), 64 * mebibyte),
      maxIndexCacheBytes: z._default(z.custom<number>(...is.integer(0)), 16 * mebibyte),
      maxReadAheadBytes: z._default(z.custom<number>(...is.integer(0)), 16 * mebibyte),
    }),
  invalidOption,
);

const isJournal: Rule = [(value) => value instanceof LogJournal, 'a journal from openJournal'];

export const isLogResources: Rule = [(value) => value instanceof SharedResources, 'the result of createLogResources'];

export interface LogResourcesDependencies {
  /** Default: Node's. */
  readonly disk?: Disk;
  /** Makes small writes of all logs durable together. Default: each log syncs its own. */
  readonly journal?: Journal;
  /**
   * Called when frames cannot be written because the disk is full. If it resolves with true, because it has freed
   * space, the write is repeated; otherwise the frames are rejected. Default: they are rejected at once.
   *
   * @param isReserved - whether the frames are durable in the journal, and may use the space of {@link reservedBytes}.
   * They cannot be rejected, so their log fails if it has to sync them and gets no space.
   */
  readonly makeRoom?: (isReserved: boolean) => Promise<boolean>;
  /**
   * How much space {@link makeRoom} can free on the journal's disk. With `segmentWriteDelayMs`, all logs together then
   * delay this many bytes beyond their last blocks, in at most a quarter of `maxTailCacheBytes` of further memory.
   * Logs on another file system get none of it, nor does any if the disk has no `deviceId`. Default: none.
   */
  readonly reservedBytes?: () => number;
}

/** Creates resources for many logs on the same disk. They hold no files or memory once the logs are closed. */
export function createLogResources(
  dependencies: LogResourcesDependencies = {},
  options: LogResourcesOptions = {},
): LogResources {
  checkArgument('dependencies', dependencies, is.object);
  checkFields('createLogResources', dependencies, {
    disk: is.optional(is.disk),
    journal: is.optional(isJournal),
    makeRoom: is.optional(is.function),
    reservedBytes: is.optional(is.function),
  });
  const { disk = defaultDisk(), journal, makeRoom, reservedBytes } = dependencies;
  return new SharedResources(disk, readOptions(options), journal as LogJournal | undefined, {
    makeRoom,
    reservedBytes,
  });
}
