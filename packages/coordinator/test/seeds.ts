import { seedRange } from '@streambus/runtime/seeds';

export const seeds = seedRange(4, 60);
