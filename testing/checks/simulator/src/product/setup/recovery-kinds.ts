/** The state of the survivor when the others are lost. */
export const survivorStates = [
  'survivor healthy',
  'survivor lagging',
  'survivor cut off',
  'survivor stopped',
  'survivor catching up',
] as const;

/** What a swarm must have seen, so that idle runs are not taken for good ones. */
export const recoveryKinds = [
  ...survivorStates,
  'five brokers',
  'recoveries interrupted',
  'old brokers told',
  'partitions proven complete',
  'losses named by partition',
  'losses of a stale survivor',
  'survivors lost later',
] as const;

export type RecoveryKind = (typeof recoveryKinds)[number];
