import { defineOptions, is, type Logger, type OptionsReader } from '@streambus/runtime';
import * as z from 'zod/mini';
import { MetadataError } from '../errors/errors.ts';

export interface MetadataStoreOptions {
  /**
   * The timeout of a command or a barrier read with all its attempts, unless the call has its own. Milliseconds,
   * default 30,000.
   */
  readonly timeoutMs?: number;
  /** The timeout of one attempt, after which it is retried. Milliseconds, default 5,000. */
  readonly attemptTimeoutMs?: number;
  /**
   * The delay after the first failed attempt. It doubles with every attempt, and half of it is random. Milliseconds,
   * default 50.
   */
  readonly minBackoffMs?: number;
  /** The longest delay; at least `minBackoffMs`. Milliseconds, default 2,000. */
  readonly maxBackoffMs?: number;
  /** The largest number of commands and barrier reads in flight; further ones are queued. Default 256. */
  readonly maxInflightCommands?: number;
  /** The largest number of queued ones; further ones are rejected with `METADATA_OVERLOADED`. Default 16,384. */
  readonly maxQueuedCommands?: number;
  /**
   * The circuit breaker opens when attempts have failed for this long without a success. Milliseconds, default 10,000.
   */
  readonly breakerOpenAfterMs?: number;
  /** The interval at which an open circuit breaker lets a call through. Milliseconds, default 1,000. */
  readonly breakerProbeIntervalMs?: number;
}

const readOptions: OptionsReader<MetadataStoreOptions, Required<MetadataStoreOptions>> = defineOptions(
  'createMetadataStore',
  () => {
    const integer = (fallback: number, min = 1) => z._default(z.custom<number>(...is.integer(min)), fallback);
    return z.object({
      timeoutMs: integer(30_000),
      attemptTimeoutMs: integer(5_000),
      minBackoffMs: integer(50),
      maxBackoffMs: integer(2_000),
      maxInflightCommands: integer(256),
      maxQueuedCommands: integer(16_384, 0),
      breakerOpenAfterMs: integer(10_000),
      breakerProbeIntervalMs: integer(1_000),
    });
  },
  invalid,
);

/** Adds the defaults. @throws MetadataError `METADATA_OPTIONS_INVALID` */
export function storeOptions(options: MetadataStoreOptions, logger?: Logger): Required<MetadataStoreOptions> {
  const filled = readOptions(options, logger);
  if (filled.maxBackoffMs < filled.minBackoffMs) {
    throw invalid(`maxBackoffMs is ${filled.maxBackoffMs}; it must be at least minBackoffMs, ${filled.minBackoffMs}`);
  }
  return filled;
}

function invalid(message: string): MetadataError {
  return new MetadataError('METADATA_OPTIONS_INVALID', message);
}
