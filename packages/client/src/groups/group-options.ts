import {
  checkOptions,
  fromRule,
  limitRules,
  type OptionRule,
  type ReadFrom,
  type ReadLimits,
} from '../reading/read-options.ts';
import type { Assign } from './core/assignors.ts';

/** Options of all calls that read as a group member. */
export interface GroupReadOptions extends ReadLimits {
  /** The consumer group. Its members share the partitions, and resume at its committed offsets. */
  readonly group: string;
  /** The start position in a partition without a committed offset. Default `beginning`. */
  readonly from?: ReadFrom;
  /**
   * A static member id (`group.instance.id`). It stays the same across restarts, so the process keeps its partitions.
   */
  readonly instanceId?: string;
  /** A custom assignor. All members must use the same one. Default: the coordinator assigns the partitions. */
  readonly assign?: Assign;
  /**
   * How long the work on a record may take when its partition moves to another member, in milliseconds. Default
   * 300,000.
   */
  readonly rebalanceTimeoutMs?: number;
}

const isText = (value: unknown): boolean => typeof value === 'string' && value !== '';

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
