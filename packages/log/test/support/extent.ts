/** Set by `exhaustive.long.test.ts`, which repeats ordinary files with more cases and larger logs. */
export const isExhaustive: boolean = process.env['LOG_EXHAUSTIVE'] === '1';

/** Ordinary runs of a slow test try only some of its steps or positions. */
export const stride: number = isExhaustive ? 1 : 4;
