/** What only the broker needs. These exports may change in any release. */
export { isolationRule } from './deliveries/isolation.ts';
export { budgetOf } from './driver/coordinator-budget.ts';
