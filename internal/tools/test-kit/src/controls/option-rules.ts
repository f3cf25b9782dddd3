import { isJsonObject, isUint8Array } from '@streambus/runtime';
import { ConfigError } from '@streambus/settings';
import { checkValues, type OptionRule, refuseProblems } from '../options/start-options.ts';

/** The name of a client, topic or group. */
export const nameRule: OptionRule = {
  allowed: 'a name',
  isAllowed: (value) => typeof value === 'string' && value !== '',
};

/** A time to wait. */
export const durationRule: OptionRule = {
  allowed: 'a number of milliseconds from 0',
  isAllowed: (value) => typeof value === 'number' && value >= 0 && value < Number.POSITIVE_INFINITY,
};

const countRule: OptionRule = {
  allowed: 'an integer from 0',
  isAllowed: (value) => Number.isInteger(value) && Number(value) >= 0,
};

const contentRule: OptionRule = {
  allowed: 'a string, bytes or null; use JSON.stringify for other values',
  isAllowed: isContent,
};

const recordRules = {
  key: contentRule,
  value: contentRule,
  headers: {
    allowed: "an object of strings, such as { source: 'web' }",
    isAllowed: (value: unknown) => isOptions(value) && Object.values(value).every(isContent),
  },
  partition: countRule,
  timestamp: { allowed: 'an integer, Unix time in milliseconds', isAllowed: Number.isInteger },
};

/** Refuses a value that is not a record: it would be written as one without a value. @throws ConfigError */
export function checkRecord(record: unknown): void {
  if (typeof record === 'string') return;
  if (!isOptions(record)) {
    const message = `send was given ${JSON.stringify(record)}; allowed: a string, or { key, value, headers }`;
    throw new ConfigError({ code: 'CONFIG_BAD_VALUE', message });
  }
  refuseProblems(checkValues('send', record, recordRules));
}

/** Refuses options of a read that would be ignored. @throws ConfigError */
export function checkReadOptions(options: object): void {
  refuseProblems(checkValues('records', options, { atLeast: countRule, timeoutMs: durationRule }));
}

/** @throws ConfigError */
export function checkGroup(caller: string, groupId: unknown): void {
  if (nameRule.isAllowed(groupId)) return;
  const message = `${caller} was given the group ${JSON.stringify(groupId)}; allowed: ${nameRule.allowed}`;
  throw new ConfigError({ code: 'CONFIG_BAD_VALUE', message });
}

function isContent(value: unknown): boolean {
  return value === null || typeof value === 'string' || isUint8Array(value);
}

function isOptions(value: unknown): value is object {
  return isJsonObject(value) && !ArrayBuffer.isView(value);
}
