import { formatRate } from '../lists/figures.tsx';

/** In words, because a sign is easily overlooked. */
export function formatTrend(perSecond: number): string {
  if (Math.abs(perSecond) < 0.01) return 'steady';
  return `${perSecond > 0 ? 'grows' : 'shrinks'} by ${formatRate(Math.abs(perSecond))}`;
}
