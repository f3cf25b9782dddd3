/** A timer cannot wait longer. */
export const maxTimerMs: number = 2 ** 31 - 1;
