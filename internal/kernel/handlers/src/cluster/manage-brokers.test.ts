import { createMetadataStateMachine } from '@streambus/metadata';
import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { manageBrokersHandler } from './manage-brokers.ts';

/** Broker 1 is the controller in term 1. It learns of a later term when it reads the metadata. */
function controllerThatLearnsOf(laterTerm: number) {
  const machine = createMetadataStateMachine();
  const endpoints = [{ listener: 'k', host: 'h', port: 1 }];
  machine.apply({ kind: 'registerBroker', brokerId: 1, incarnation: 'a', endpoints });
  let term = 1;
  const drainBroker = vi.fn();
  const read = async () => {
    term = laterTerm;
    return machine.state;
  };
  const handler = manageBrokersHandler({
    node: { status: () => ({ nodeId: 1, leader: 1, term }) } as never,
    store: { state: machine.state, read, drainBroker } as never,
    membership: {} as never,
    clock: createManualClock(),
    logger: silentLogger,
    plannedMoves: undefined,
  });
  return { handler, drainBroker };
}

it('carries out a request in the term in which it has arrived', async () => {
  const { handler, drainBroker } = controllerThatLearnsOf(1);
  await handler.handle({ action: 'drain', brokerId: 1 });
  expect(drainBroker).toHaveBeenCalledOnce();
});

it('refuses a request that has waited through an election, unless it only describes', async () => {
  const { handler, drainBroker } = controllerThatLearnsOf(3);
  const refusal = { code: 'BROKER_NOT_CONTROLLER', retriable: true };
  await expect(handler.handle({ action: 'drain', brokerId: 1 })).rejects.toMatchObject(refusal);
  expect(drainBroker).not.toHaveBeenCalled();
  const described = await controllerThatLearnsOf(3).handler.handle({ action: 'describe', brokerId: -1 });
  expect(described.brokers).toHaveLength(1);
});
