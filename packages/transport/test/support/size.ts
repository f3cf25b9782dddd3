/** full-size.long.test.ts runs some ordinary files again, with larger counts and their costly cases. */
export const isFullSize = process.env['TRANSPORT_FULL_SIZE'] === '1';

export function sized(ordinary: number, full: number): number {
  return isFullSize ? full : ordinary;
}
