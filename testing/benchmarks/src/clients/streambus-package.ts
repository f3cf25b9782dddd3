import { createRequire } from 'node:module';
import type * as Client from '@streambus/client';

const packed = process.env['PACKED_CLIENT'];

/** The client that is measured: the one whose entry file is `PACKED_CLIENT`, which `run.ts` sets, or else the sources. */
export const { connect, listJobs, ShareConsumer, workBatches }: typeof Client =
  packed === undefined ? await import('@streambus/client') : createRequire(import.meta.url)(packed);
