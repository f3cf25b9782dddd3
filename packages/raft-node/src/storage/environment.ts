import {
  type Clock,
  type Disk,
  defineOptions,
  is,
  type Logger,
  type OptionsReader,
  type Random,
  silentLogger,
} from '@streambus/runtime';
import { createNodeDisk, nodeClock, nodeRandom } from '@streambus/runtime/node';
import * as z from 'zod/mini';
import { invalidOptions } from '../errors/errors.ts';

/** What the storage of a node needs from outside. */
export interface Environment {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** Schemas whose results have these types. */
export type Fields<Settings> = { readonly [Name in keyof Settings]-?: z.ZodMiniDefault<z.ZodMiniType<Settings[Name]>> };

export function environmentFields(): Fields<Environment> {
  return {
    disk: z._default(z.custom<Disk>(...is.disk), () => createNodeDisk()),
    clock: z._default(z.custom<Clock>(...is.clock), () => nodeClock),
    random: z._default(z.custom<Random>(...is.random), () => nodeRandom),
    logger: z._default(z.custom<Logger>(...is.logger), () => silentLogger),
  };
}

/** @param what - the call */
export function defineEnvironment(what: string): OptionsReader<Partial<Environment>, Environment> {
  return defineOptions(what, () => z.looseObject(environmentFields()), invalidOptions);
}
