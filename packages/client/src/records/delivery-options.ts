import type { RecordHeaderInput } from '@streambus/kafka';
import { isObject } from '@streambus/runtime';
import { ClientError } from '../support/errors/client-error.ts';
import { checkOptions, type OptionRule, show } from '../support/options/option-rules.ts';

/** Options of a record that need a StreamBus topic with `streambus.delay.enable=true`. */
export interface DeliveryOptions {
  /** The broker holds the record for this many milliseconds before consumers receive it. Default 0. */
  readonly delayMs?: number | undefined;
  /**
   * An id. Of the records of a partition with the same id, only the first within `windowMs` (default: an hour) is
   * delivered, so give them the same key.
   */
  readonly deduplicate?: string | { readonly id: string; readonly windowMs?: number | undefined } | undefined;
}

const delayHeader = 'streambus.delay-ms';
const deduplicateHeader = 'streambus.deduplicate';
const maxIdBytes = 255;

const isDuration = (value: unknown): value is number =>
  typeof value === 'number' && value >= 0 && value <= Number.MAX_SAFE_INTEGER;

const deduplicationRules: Readonly<Record<string, OptionRule>> = {
  id: {
    allowed: `a string of 1 to ${maxIdBytes} bytes`,
    isAllowed: (value) => typeof value === 'string' && value !== '' && Buffer.byteLength(value) <= maxIdBytes,
  },
  windowMs: { allowed: 'a number of milliseconds from 1', isAllowed: (value) => isDuration(value) && value >= 1 },
};

/** Returns the name of a delay or deduplication option that this record uses, if any. */
export function deliveryOptionOf({ delayMs, deduplicate }: DeliveryOptions): keyof DeliveryOptions | undefined {
  if (delayMs !== undefined && delayMs !== 0) return 'delayMs';
  return deduplicate === undefined ? undefined : 'deduplicate';
}

export function isDeliveryHeader({ key }: RecordHeaderInput): boolean {
  return key === delayHeader || key === deduplicateHeader;
}

/** Returns the headers that pass the options to the broker. @throws ClientError `CLIENT_INVALID` */
export function deliveryHeaders({ delayMs = 0, deduplicate }: DeliveryOptions): RecordHeaderInput[] {
  if (!isDuration(delayMs))
    throw new ClientError('CLIENT_INVALID', `delayMs is ${show(delayMs)}; it must be a number of milliseconds from 0`);
  const headers = delayMs > 0 ? [{ key: delayHeader, value: String(Math.ceil(delayMs)) }] : [];
  if (deduplicate === undefined) return headers;
  const options = isObject(deduplicate) ? deduplicate : { id: deduplicate };
  checkOptions('deduplicate', options, deduplicationRules, ['id']);
  headers.push({ key: deduplicateHeader, value: options.id });
  if (options.windowMs !== undefined)
    headers.push({ key: 'streambus.deduplicate-ms', value: String(Math.ceil(options.windowMs)) });
  return headers;
}
