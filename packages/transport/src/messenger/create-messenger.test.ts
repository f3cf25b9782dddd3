import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { defineChannel, jsonCodec } from '../api/channel.ts';
import { TransportError } from '../api/errors.ts';
import type { SendResult, TransportListener } from '../api/transport.ts';
import { createMessenger } from './create-messenger.ts';
import { defineRequest } from './define-request.ts';
import type { MessengerError } from './errors.ts';
import { PeerRoutes } from './peer-routes.ts';

const ask = defineRequest({ name: 'ask' });
const events = defineChannel({ name: 'events', codec: jsonCodec<number>() });

function createFixture() {
  const clock = createManualClock();
  const listeners: TransportListener[] = [];
  const send = vi.fn<() => SendResult>();
  const subscribe = (listener: TransportListener) => {
    listeners.push(listener);
    return () => {};
  };
  const messenger = createMessenger({ nodeId: 1, send, receive: () => {}, subscribe }, [ask], { clock });
  return { clock, listeners, send, messenger };
}

describe('a messenger', () => {
  it.each([
    ['unknown-peer', 'MESSENGER_UNKNOWN_PEER'],
    ['stopped', 'MESSENGER_STOPPED'],
  ] as const)('keeps nothing for the nodes of calls that fail with %s', async (result, code) => {
    const { send, messenger } = createFixture();
    send.mockReturnValue(result);
    const codes = new Set<string>();
    const note = (error: MessengerError): void => void codes.add(error.code);
    for (let id = 2; id < 50; id++) {
      await messenger.request(id, ask, 1).catch(note);
      await messenger.write(100 + id, events, 1).catch(note);
    }
    expect([...codes]).toEqual([code]);
    // `stop` closes all routes that are kept. A count of the heap would also depend on V8 and on other tests.
    const close = vi.spyOn(PeerRoutes.prototype, 'close');
    onTestFinished(() => close.mockRestore());
    messenger.stop();
    expect(close).not.toHaveBeenCalled();
  });

  it('refuses wrong arguments, and accepts a transport that cannot remove handlers', () => {
    const transport = { nodeId: 1, send: vi.fn(), receive: vi.fn(), subscribe: vi.fn() };
    expect(() => createMessenger({} as never, [])).toThrow('a transport');
    expect(() => createMessenger(transport, [{} as never])).toThrow('an array of requests');
    expect(() => createMessenger(transport, [], { admits: true as never })).toThrow('admits');
    expect(createMessenger(transport, []).receive(events, () => {})).not.toThrow();
  });

  it.each([
    ['TRANSPORT_INVALID_OPTION', { code: 'MESSENGER_UNKNOWN_REQUEST', outcome: 'rejected' }],
    ['TRANSPORT_STATE', { code: 'TRANSPORT_STATE' }],
  ] as const)('reports the error %s of its transport as %j', async (code, expected) => {
    const { send, messenger } = createFixture();
    send.mockImplementation(() => {
      throw new TransportError(code, 'why');
    });
    await expect(messenger.write(2, events, 1)).rejects.toMatchObject(expected);
  });

  it('keeps the other calls to a peer when one fails', async () => {
    const { clock, listeners, send, messenger } = createFixture();
    send.mockReturnValue('peer-down');
    const waiting = messenger.write(2, events, 1);
    const expiring = messenger.request(2, ask, 1, { timeoutMs: 10 });
    await expect(clock.until(expiring)).rejects.toMatchObject({ code: 'MESSENGER_TIMEOUT' });
    send.mockReturnValue('queued');
    listeners[0]?.onPeerUp?.({ id: 2, incarnation: 1, features: 0 });
    await expect(clock.until(waiting)).resolves.toBeUndefined();
  });

  it('does not send a request after its timeout, although the transport threw at the first attempt', async () => {
    const { clock, listeners, send, messenger } = createFixture();
    send.mockReturnValueOnce('queued').mockImplementationOnce(() => {
      throw new Error('broken');
    });
    await messenger.write(2, events, 1);
    await expect(messenger.request(2, ask, 1, { timeoutMs: 10 })).rejects.toThrow('broken');
    await clock.advance(20);
    listeners[0]?.onPeerUp?.({ id: 2, incarnation: 1, features: 0 });
    expect(send).toHaveBeenCalledTimes(2);
  });
});
