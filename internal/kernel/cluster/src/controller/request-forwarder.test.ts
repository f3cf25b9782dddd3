import { dispatchToPeerHandlers } from '@streambus/broker-api';
import { apis } from '@streambus/kafka';
import { type AccessClient, type Authorizer, formatPrincipal } from '@streambus/security';
import type { RequestContext } from '@streambus/server';
import { describe, expect, it } from 'vitest';
import { type ControllerHandler, RequestForwarder } from './request-forwarder.ts';

const waitsFor = 'waits for 2 of 3 voters: broker 3 is not running';

const context = {
  apiVersion: 0,
  signal: new AbortController().signal,
  principal: { type: 'User', name: 'alice smith' },
  remoteAddress: { host: '::1', port: 1 },
} as RequestContext;

/** Brokers 1 and 2, who may disagree on who the controller is; each answers with its own id. */
function pair(leaderOf: { 1: number; 2: number }, refusing?: 1 | 2) {
  const asked: string[] = [];
  const authorizerOf = (nodeId: number): Authorizer => ({
    isEnabled: true,
    allows({ principal, remoteAddress }: AccessClient, operation, resourceType) {
      asked.push(`${nodeId}: ${formatPrincipal(principal)} from ${remoteAddress.host}, ${operation} ${resourceType}`);
      return nodeId !== refusing;
    },
    allowsAny: () => false,
  });
  const requests = new Map<number, RequestForwarder>();
  const handled: string[] = [];
  for (const nodeId of [1, 2] as const) {
    const handler: ControllerHandler<typeof apis.unregisterBroker> = {
      api: apis.unregisterBroker,
      operation: () => 'alter',
      async handle({ brokerId }) {
        handled.push(`${nodeId} removes ${brokerId}`);
        if (brokerId === 9) throw new Error('planted');
        return { throttleTimeMs: 0, errorCode: 0, errorMessage: null };
      },
      refuse: ({ message }) => ({ throttleTimeMs: 0, errorCode: 41, errorMessage: message }),
    };
    const peers = {
      async call(to: number, chunks: readonly Uint8Array[], signal: AbortSignal) {
        const called = requests.get(to);
        if (called === undefined) throw new Error(`broker ${to} cannot be asked`);
        return Buffer.concat(await dispatchToPeerHandlers(called.peerHandlers)(nodeId, Buffer.concat(chunks), signal));
      },
    };
    const node = { status: () => ({ leader: leaderOf[nodeId] }) as never };
    requests.set(
      nodeId,
      new RequestForwarder({ nodeId, node, peers, waitStatus: { text: waitsFor }, authorizer: authorizerOf(nodeId) }, [
        handler as unknown as ControllerHandler,
      ]),
    );
  }
  const ask = async (broker: 1 | 2, brokerId: number): Promise<unknown> => {
    const [handler] = requests.get(broker)?.handlers ?? [];
    return handler?.handle({ brokerId } as never, context);
  };
  return { ask, asked, handled };
}

describe('a request for the controller', () => {
  it('is forwarded by every broker', async () => {
    const { ask, handled } = pair({ 1: 2, 2: 2 });
    expect(await ask(1, 4)).toMatchObject({ errorCode: 0 });
    expect(await ask(2, 5)).toMatchObject({ errorCode: 0 });
    expect(await ask(1, 9)).toMatchObject({ errorCode: 41, errorMessage: 'planted' });
    expect(handled).toEqual(['2 removes 4', '2 removes 5', '2 removes 9']);
  });

  it('needs the permission of its client, at the broker that it reaches and at the controller', async () => {
    const { ask, asked, handled } = pair({ 1: 2, 2: 2 });
    expect(await ask(1, 4)).toMatchObject({ errorCode: 0 });
    expect(asked).toEqual([1, 2].map((broker) => `${broker}: User:alice smith from ::1, alter cluster`));
    expect(handled).toEqual(['2 removes 4']);
    for (const refusing of [1, 2] as const) {
      const refused = pair({ 1: 2, 2: 2 }, refusing);
      expect(await refused.ask(1, 4)).toMatchObject({
        errorCode: 41,
        errorMessage: 'this user has no alter permission on the cluster',
      });
      expect(refused.handled).toEqual([]);
    }
  });

  it.each([
    [
      'there is none',
      { 1: 0, 2: 0 },
      'broker 1 is not the controller; none is elected; waits for 2 of 3 voters: broker 3 is not running',
    ],
    ['it has just changed', { 1: 2, 2: 1 }, 'broker 2 is not the controller; broker 1 is'],
    ['it cannot be reached', { 1: 3, 2: 3 }, 'broker 3 cannot be asked'],
  ])('is rejected while %s', async (_, leaders, message) => {
    const { ask, handled } = pair(leaders);
    expect(await ask(1, 4)).toMatchObject({ errorCode: 41, errorMessage: message });
    expect(handled).toEqual([]);
  });
});
