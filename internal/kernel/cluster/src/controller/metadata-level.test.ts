import {
  createMetadataStateMachine,
  latestMetadataLevel,
  metadataFeature,
  supportedFeatures,
} from '@streambus/metadata';
import { describe, expect, it } from 'vitest';
import { brokersBelowLatestLevel, possibleLevelUpgrade } from './metadata-level.ts';

const endpoints = [{ listener: 'k', host: 'h', port: 1 }];
const raise = { kind: 'setFeatureLevel', name: metadataFeature, level: latestMetadataLevel };

describe('the metadata level', () => {
  it('is raised when every broker supports the next one', () => {
    const machine = createMetadataStateMachine();
    const register = (brokerId: number, incarnation: string, isNew: boolean): void => {
      const features = isNew ? { supportedFeatures } : {};
      machine.apply({ kind: 'registerBroker', brokerId, incarnation, endpoints, ...features });
    };
    register(1, 'first', true);
    register(2, 'first', false);
    expect(possibleLevelUpgrade(machine.state, [1, 2])).toBeUndefined();
    expect(brokersBelowLatestLevel(machine.state, [3, 1])).toEqual([2, 3]);
    register(2, 'second', true);
    expect(possibleLevelUpgrade(machine.state, [1, 2, 3])).toBeUndefined();
    expect(possibleLevelUpgrade(machine.state, [1, 2])).toEqual(raise);
    expect(machine.apply({ ...raise, kind: 'setFeatureLevel' }).status).toBe('applied');
    expect(possibleLevelUpgrade(machine.state, [1, 2])).toBeUndefined();
    const late = machine.apply({ kind: 'registerBroker', brokerId: 3, incarnation: 'first', endpoints });
    expect(late).toMatchObject({
      refusal: {
        code: 'INVALID_FEATURE',
        message: `feature streambus.metadata is in force at level ${latestMetadataLevel}, which the broker lacks`,
      },
    });
  });
});
