import type { ResourceType } from '@streambus/security';

/** A topic, a subject, or the groups or transactional ids whose names have one prefix. */
export interface BudgetUser {
  readonly name: string;
  /** In the unit of the budget. */
  readonly used: number;
  /** A client learns the name only if it may describe this resource. Default: the one named {@link name}. */
  readonly resourceName?: string;
}

/** A limit on the state that clients create in a broker, and its present use. */
export interface Budget {
  /** The label `budget` of the metrics. */
  readonly name: string;
  readonly unit: 'bytes' | 'entries';
  /** The use from which new state is refused. */
  readonly limit: number;
  /** Undefined while some of the state is not loaded. */
  readonly used: number | undefined;
  /** How to free or raise the budget, as a clause in the imperative. */
  readonly remedy: string;
  readonly userType: ResourceType;
  /** This may scan all of the state. */
  largestUser(): BudgetUser | undefined;
}

/** @param amounts - a user may occur several times */
export function findLargestUser(amounts: Iterable<readonly [name: string, used: number]>): BudgetUser | undefined {
  const sums = new Map<string, number>();
  let largest: BudgetUser | undefined;
  for (const [name, amount] of amounts) {
    const used = (sums.get(name) ?? 0) + amount;
    sums.set(name, used);
    if (used > (largest?.used ?? 0)) largest = { name, used };
  }
  return largest;
}
