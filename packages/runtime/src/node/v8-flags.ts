/** A flag of V8 that StreamBus changes while it runs, with V8's default. */
const defaults = { 'heap-growing-percent': 0, 'semi-space-growth-factor': 2, 'invocation-count-for-turbofan': 3000 };

type ChangedFlag = keyof typeof defaults;

const current = new Map<ChangedFlag, number>();

/** Sets a flag that V8 reads again while it runs. */
export function setV8Flag(flag: ChangedFlag, value: number): void {
  current.set(flag, value);
  apply(flag, value);
}

/**
 * Call it before the first change of a flag whose default differs between versions of V8. V8 does not report the value,
 * but its version tag includes a hash of all flags.
 */
export function findV8Default(flag: ChangedFlag, candidates: readonly number[]): void {
  const { cachedDataVersionTag } = process.getBuiltinModule('node:v8');
  const tag = cachedDataVersionTag();
  const isDefault = (value: number): boolean => {
    apply(flag, value);
    return cachedDataVersionTag() === tag;
  };
  if (!current.has(flag)) defaults[flag] = candidates.find(isDefault) ?? defaults[flag];
}

/**
 * Calls a function while V8 has the flags that this process started with. V8 refuses compiled code that was made under
 * other flags.
 *
 * @returns the result of the function
 */
export function withInitialV8Flags<Result>(run: () => Result): Result {
  const changed = [...current].filter(([flag, value]) => value !== defaults[flag]);
  for (const [flag] of changed) apply(flag, defaults[flag]);
  try {
    return run();
  } finally {
    for (const [flag, value] of changed) apply(flag, value);
  }
}

function apply(flag: ChangedFlag, value: number): void {
  // Loaded lazily, because it takes milliseconds and programs that only connect do not need it.
  process.getBuiltinModule('node:v8').setFlagsFromString(`--${flag}=${value}`);
}
