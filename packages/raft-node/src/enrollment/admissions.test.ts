import { silentLogger } from '@streambus/runtime';
import { expect, it } from 'vitest';
import { startLeader } from '../../test/fixtures/scripted-node.ts';
import { Admissions } from './admissions.ts';

it("restarts a member's absence if it is seen while another node is being added", async () => {
  const script = await startLeader();
  const { node, clock } = script;
  const barrier = Promise.withResolvers<never>();
  node.readBarrier = () => barrier.promise;
  const admissions = new Admissions({ node, clock, absenceMs: 200, logger: silentLogger });
  const ask = (from: number, isVacant: boolean) =>
    admissions.respond({ type: 'enroll', clusterId: 'c', from, to: 1, address: 'a:1', run: 'r', isVacant });
  ask(3, false);
  await script.tick(2);
  ask(4, true);
  expect(ask(3, false)).toMatchObject({ reason: 'it is adding node 4' });
  barrier.reject(new Error('no majority'));
  await clock.settle();
  expect(ask(3, true)).toMatchObject({ reason: 'it checks that no other node 3 is running' });
  await script.tick(2);
  expect(ask(3, true)).toMatchObject({ reason: 'it is adding node 3' });
});
