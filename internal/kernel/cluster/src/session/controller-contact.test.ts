import { type Deferred, delay } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { ControllerContact } from './controller-contact.ts';

/** A broker with a session of 3 s, and a controller that answers while `isReachable`. */
function createBench() {
  const clock = createManualClock();
  const waiting: Deferred<number>[] = [];
  const controller = { isReachable: true, asked: 0 };
  const respondToAll = (): void => {
    for (const response of waiting.splice(0)) response.resolve(1);
  };
  const readBarrier = (): Promise<never> => {
    controller.asked++;
    const response = Promise.withResolvers<number>();
    waiting.push(response);
    if (controller.isReachable) respondToAll();
    return response.promise as Promise<never>;
  };
  const contact = new ControllerContact(3000, { node: { readBarrier }, transport: {}, clock });
  return { clock, controller, contact, respondToAll };
}

it('the contact lasts for a session after the last answered request, and returns with the next response', async () => {
  const { clock, controller, contact, respondToAll } = createBench();
  await clock.advance(60_000);
  expect(contact.isLost).toBe(false);
  controller.isReachable = false;
  await clock.advance(2000);
  expect(contact.isLost).toBe(false);
  await clock.advance(1000);
  expect(contact.isLost).toBe(true);
  controller.isReachable = true;
  respondToAll();
  await clock.settle();
  expect(contact.isLost).toBe(false);
  contact.stop();
  const { asked } = controller;
  await clock.advance(60_000);
  expect(controller.asked).toBe(asked);
});

it('a response that arrives after a session does not prove that the contact lasted', async () => {
  const { clock, controller, contact, respondToAll } = createBench();
  controller.isReachable = false;
  await clock.advance(10_000);
  respondToAll();
  await clock.settle();
  expect(contact.isLost).toBe(true);
  contact.stop();
});

it('the contact lasts while each response takes 1.8 s', async () => {
  const clock = createManualClock();
  const readBarrier = () => delay(clock, 1800) as Promise<never>;
  const contact = new ControllerContact(3000, { node: { readBarrier }, transport: {}, clock });
  for (let step = 0; step < 200; step++) {
    await clock.advance(50);
    expect(contact.isLost).toBe(false);
  }
  contact.stop();
});

it('a request that fails is repeated', async () => {
  const clock = createManualClock();
  let asked = 0;
  const readBarrier = () =>
    ++asked % 2 === 1 ? Promise.reject(new Error('too many readers')) : Promise.resolve(1 as never);
  const contact = new ControllerContact(3000, { node: { readBarrier }, transport: {}, clock });
  await clock.advance(60_000);
  expect(contact.isLost).toBe(false);
  contact.stop();
});

it('a single broker has no contact to lose', async () => {
  const clock = createManualClock();
  const readBarrier = () => Promise.reject(new Error('unused'));
  const contact = new ControllerContact(3000, { node: { readBarrier }, transport: undefined, clock });
  await clock.advance(60_000);
  expect(contact.isLost).toBe(false);
});
