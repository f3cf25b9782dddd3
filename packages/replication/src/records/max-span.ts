/** Maximum number of offsets of one batch. */
export const maxSpan: number = 2 ** 31 - 1;
