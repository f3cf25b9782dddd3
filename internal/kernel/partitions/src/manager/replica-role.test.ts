import { emptyState } from '@streambus/metadata';
import { expect, it } from 'vitest';
import { roleOf } from './replica-role.ts';

it.each([
  [[], true],
  [[1], false],
])(
  'an added replica outside the ISR, with the eligible replicas %j, may be outdated: %s',
  (eligibleReplicas, expected) => {
    const partitions = [{ leader: 2, replicas: [1, 2], isr: [2], addingReplicas: [1], eligibleReplicas }];
    const role = roleOf({ partitions, configs: new Map() } as never, 0, emptyState(), 1);
    expect(role).toMatchObject({ mayBeOutdated: expected });
  },
);
