import {
  checkOptions,
  fromRule,
  limitRules,
  type OptionRule,
  type ReadFrom,
  type ReadLimits,
} from '../reading/read-options.ts';
import type { Assign } from './core/assignors.ts';

/** Options of everything that reads as a member of a group. */
export interface GroupReadOptions extends ReadLimits {
  /** The consumer group. Its members share the partitions, and it continues where it has committed. */
  readonly group: string;
  /** Where the group begins in a partition without a committed offset. Default `beginning`. */
  readonly from?: ReadFrom;
  /** A name of this process that stays the same when it is started again, so that it keeps its partitions (`group.instance.id`). */
  readonly instanceId?: string;
  /** Divides the partitions among the members. All members need the same function. Default: the coordinator does it. */
  readonly assign?: Assign;
  /** How long the work on a record may take when its partition moves to another member, in milliseconds. Default 300,000. */
  readonly rebalanceTimeoutMs?: number;
}

const isText = (value: unknown): boolean => typeof value === 'string' && value !== '';

/** What each option allows. */
export const groupRules: { readonly [Name in keyof GroupReadOptions]-?: OptionRule } = {
  ...limitRules,
  group: { allowed: 'a non-empty string', isAllowed: isText },
  from: fromRule,
  instanceId: { allowed: 'a non-empty string', isAllowed: isText },
  assign: { allowed: 'a function', isAllowed: (value) => typeof value === 'function' },
  rebalanceTimeoutMs: {
    allowed: 'a number of milliseconds from 1 to 2147483647',
    isAllowed: (value) => typeof value === 'number' && value >= 1 && value < 2 ** 31,
  },
};

/** @throws ClientError `CLIENT_INVALID` that names every problem */
export function checkGroupOptions(options: GroupReadOptions): void {
  checkOptions('read', options, groupRules);
}
