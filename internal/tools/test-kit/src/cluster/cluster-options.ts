import { defineOptions, is, type OptionsReader, type WithDefaults } from '@streambus/runtime';
import * as z from 'zod/mini';
import { config, directory, invalidOptions } from '../options/start-options.ts';
import type { StartClusterOptions } from './running-cluster.ts';

export const readClusterOptions: OptionsReader<
  StartClusterOptions,
  WithDefaults<StartClusterOptions, 'onLine'>
> = defineOptions(
  'startCluster',
  () =>
    z.strictObject({
      // Checked separately, with a RangeError.
      brokers: z._default(z.custom<number>(), 3),
      storage: z._default(z.union([z.literal('temp'), directory()], "'temp' or { dir: 'a path' }"), 'temp'),
      config: config(),
      onLine: z.optional(z.custom<StartClusterOptions['onLine']>(...is.function)),
      readyTimeoutMs: z._default(z.custom<number>(...is.number(1)), 30_000),
    }),
  invalidOptions,
);
