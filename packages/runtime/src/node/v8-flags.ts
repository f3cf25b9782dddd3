/** A flag of V8 that StreamBus changes while it runs, with V8's default. */
const defaults = {
  'heap-growing-percent': 0,
  'semi-space-growth-factor': 2,
  'invocation-count-for-turbofan': 3000,
  'invocation-count-for-maglev': 400,
  'minimum-invocations-after-ic-update': 500,
  'force-emit-interrupt-budget-checks': false,
  turbofan: true,
};

type ChangedFlag = keyof typeof defaults;
export type FlagOf<Value> = {
  [Flag in ChangedFlag]: (typeof defaults)[Flag] extends Value ? Flag : never;
}[ChangedFlag];

const current = new Map<ChangedFlag, number | boolean>();

/** Sets a flag that V8 reads again while it runs. */
export function setV8Flag<Flag extends ChangedFlag>(flag: Flag, value: (typeof defaults)[Flag]): void {
  current.set(flag, value);
  apply(flag, value);
}

/**
 * Call it before the first change of a flag whose default differs between versions of V8. V8 does not report the value,
 * but its version tag includes a hash of all flags.
 */
export function findV8Default(flag: FlagOf<number>, candidates: readonly number[]): void {
  if (current.has(flag)) return;
  const { cachedDataVersionTag } = process.getBuiltinModule('node:v8');
  const tag = cachedDataVersionTag();
  const isDefault = (value: number): boolean => {
    apply(flag, value);
    return cachedDataVersionTag() === tag;
  };
  defaults[flag] = candidates.find(isDefault) ?? defaults[flag];
}

/** The command line may have switched a flag off. */
export function isV8FlagOn(flag: FlagOf<boolean>): boolean {
  const { cachedDataVersionTag } = process.getBuiltinModule('node:v8');
  const tag = cachedDataVersionTag();
  apply(flag, false);
  const isOn = cachedDataVersionTag() !== tag;
  apply(flag, isOn);
  return isOn;
}

/**
 * Calls a function while V8 has the flags that this process started with. V8 refuses compiled code that was made under
 * other flags.
 *
 * @returns the result of the function
 */
export function withInitialV8Flags<Result>(run: () => Result): Result {
  const changed = [...current].filter(([flag, value]) => value !== defaults[flag]);
  // Compiler threads read the flags meanwhile, and a later one may depend on an earlier one.
  for (const [flag] of changed.toReversed()) apply(flag, defaults[flag]);
  try {
    return run();
  } finally {
    for (const [flag, value] of changed) apply(flag, value);
  }
}

function apply(flag: ChangedFlag, value: number | boolean): void {
  const option = typeof value === 'number' ? `--${flag}=${value}` : `--${value ? '' : 'no-'}${flag}`;
  // Loaded lazily, because it takes milliseconds and programs that only connect do not need it.
  process.getBuiltinModule('node:v8').setFlagsFromString(option);
}
