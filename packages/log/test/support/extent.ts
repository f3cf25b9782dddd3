import { sized } from '@streambus/runtime/seeds';

/** Ordinary runs of a slow test try only some of its steps or positions. */
export const stride: number = sized(4, 1);
