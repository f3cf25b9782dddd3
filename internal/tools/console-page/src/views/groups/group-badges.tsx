import { Badge } from '../../parts/badge.tsx';

const tones: Readonly<Record<string, 'good' | 'warn' | 'bad'>> = {
  Stable: 'good',
  PreparingRebalance: 'warn',
  CompletingRebalance: 'warn',
  Assigning: 'warn',
  Reconciling: 'warn',
  NotReady: 'warn',
  Dead: 'bad',
};

/** `PreparingRebalance` as `preparing rebalance`. */
export function GroupState({ state }: { readonly state: string }) {
  const words = state.replace(/([a-z])([A-Z])/g, '$1 $2').toLowerCase();
  return <Badge tone={tones[state] ?? ''}>{words === 'empty' ? 'no members' : words}</Badge>;
}
