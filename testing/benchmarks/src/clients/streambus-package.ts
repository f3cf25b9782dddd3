import { createRequire } from 'node:module';
import type { connect as Connect } from '@streambus/client';

const packed = process.env['PACKED_CLIENT'];

/** `connect` of the sources, or of the unpacked package in the directory `PACKED_CLIENT`. */
export const { connect }: { readonly connect: typeof Connect } =
  packed === undefined ? await import('@streambus/client') : createRequire(import.meta.url)(packed);
