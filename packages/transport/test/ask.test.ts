import { createNodeNetwork, createNodeTls, freePort, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { createMemoryNetwork, createRecordingLogger } from '@streambus/runtime/testing';
import { ask, createTransport, defineChannel, jsonCodec, type TransportOptions } from '@streambus/transport';
import { createCertificateAuthority } from '@streambus-testing/certificates';
import { describe, expect, it, vi } from 'vitest';
import { longTimeouts } from './support/long-timeouts.ts';
import { ca, startTlsNode } from './tls/tls-node.ts';

const notes = defineChannel<unknown>({ name: 'notes', codec: jsonCodec() });
const timeoutMs = longTimeouts.handshakeTimeoutMs;
const network = createNodeNetwork();
const logger = createRecordingLogger();
const encode = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Starts a node, and gives what asks it. */
async function start(options: Partial<TransportOptions>) {
  const listen = { host: '127.0.0.1', port: 0 };
  const transport = createTransport(
    { clusterId: 'test', nodeId: 1, listen, channels: [notes], ...longTimeouts, ...options },
    { clock: nodeClock, random: nodeRandom, network, logger },
  );
  await transport.start();
  const address = transport.address ?? listen;
  return {
    address,
    ask: async (request: string): Promise<string> =>
      new TextDecoder().decode(
        await ask({ address, question: encode(request), timeoutMs }, { clock: nodeClock, network }),
      ),
    [Symbol.asyncDispose]: () => transport.stop(),
  };
}

describe('one-off requests from clients that are not peers', () => {
  it('get a response, which closes the connection', async () => {
    await using node = await start({
      answer: async (request, { address, names }) => encode(`${request.length} bytes from ${address.host} [${names}]`),
    });
    const longest = 'x'.repeat(8192);
    expect(await Promise.all([node.ask('who'), node.ask(longest)])).toEqual([
      '3 bytes from 127.0.0.1 []',
      '8192 bytes from 127.0.0.1 []',
    ]);
  });

  it('are refused by a node without a handler', async () => {
    await using node = await start({});
    await expect(node.ask('who')).rejects.toMatchObject({
      code: 'TRANSPORT_UNANSWERED',
      message: expect.stringContaining('this node accepts no one-off requests'),
      retriable: false,
    });
  });

  it.each([
    ['throws', () => Promise.reject(new Error('planted'))],
    ['says too much', async () => new Uint8Array(8193)],
  ])('fail as retriable if the handler %s', async (_, answer) => {
    await using node = await start({ answer });
    await expect(node.ask('who')).rejects.toMatchObject({ code: 'TRANSPORT_UNANSWERED', retriable: true });
  });

  it('fail at the timeout, and when the signal aborts', async () => {
    await using node = await start({ answer: () => new Promise(() => {}) });
    const question = encode('who');
    const { address } = node;
    const dependencies = { clock: nodeClock, network };
    await expect(ask({ address, question, timeoutMs: 20 }, dependencies)).rejects.toMatchObject({ retriable: true });
    const controller = new AbortController();
    const asked = ask({ address, question, timeoutMs, signal: controller.signal }, dependencies);
    controller.abort(new Error('enough'));
    await expect(asked).rejects.toThrow('enough');
  });

  it('over TLS get a response only with a trusted certificate', async () => {
    await using node = await startTlsNode({ nodeId: 1, answer: async (_, { names }) => encode(`hello ${names}`) });
    const { address } = node.asPeer;
    const dependencies = { clock: nodeClock, network, tls: createNodeTls() };
    const askWith = (issuer: typeof ca): Promise<Uint8Array> =>
      ask(
        { address, question: encode('who'), timeoutMs, credentials: issuer.issue({ names: ['node-4'] }) },
        dependencies,
      );
    expect(new TextDecoder().decode(await askWith(ca))).toBe('hello node-4');
    const foreign = createCertificateAuthority({ name: 'Foreign authority' });
    await expect(askWith(foreign)).rejects.toMatchObject({ code: 'TRANSPORT_UNANSWERED', retriable: false });
  });

  it('over TLS are not sent to a node that trusts the client, but that the client does not trust', async () => {
    const answer = vi.fn(async () => encode('hello'));
    await using node = await startTlsNode({ nodeId: 1, answer });
    const foreign = createCertificateAuthority({ name: 'Foreign authority' }).issue({ names: ['node-4'] });
    const credentials = { ...ca.issue({ names: ['node-4'] }), authorities: foreign.authorities };
    const asked = ask(
      { address: node.asPeer.address, question: encode('secret'), timeoutMs, credentials },
      { clock: nodeClock, network, tls: createNodeTls() },
    );
    await expect(asked).rejects.toMatchObject({ code: 'TRANSPORT_UNANSWERED', retriable: false });
    expect(answer).not.toHaveBeenCalled();
  });

  it('with certificateNames are sent only to a node that has one of them', async () => {
    const answer = vi.fn(async () => encode('hello'));
    await using node = await startTlsNode({ nodeId: 1, answer });
    const plain = { address: node.asPeer.address, question: encode('who'), timeoutMs };
    const secure = { ...plain, credentials: ca.issue({ names: ['node-4'] }) };
    await expect(ask({ ...secure, certificateNames: ['node-2'] })).rejects.toThrow("with the name 'node-2'");
    await expect(ask({ ...plain, certificateNames: ['node-1'] })).rejects.toThrow("need 'credentials'");
    expect(answer).not.toHaveBeenCalled();
    await ask({ ...secure, certificateNames: ['node-2', 'node-1'] });
    expect(answer).toHaveBeenCalledOnce();
  });

  it('fail if they are too long, would leave the machine without TLS, or reach no listener', async () => {
    const address = { host: '127.0.0.1', port: await freePort() };
    const dependencies = { clock: nodeClock, network };
    await expect(ask({ address, question: new Uint8Array(8193) }, dependencies)).rejects.toMatchObject({
      code: 'TRANSPORT_INVALID_OPTION',
    });
    const far = { host: '192.0.2.1', port: 1 };
    const inMemory = { clock: nodeClock, network: createMemoryNetwork({ clock: nodeClock }) };
    await expect(ask({ address: far, question: encode('who') }, inMemory)).rejects.toMatchObject({
      code: 'TRANSPORT_PLAINTEXT_REFUSED',
    });
    await expect(ask({ address, question: encode('who') }, dependencies)).rejects.toMatchObject({
      code: 'TRANSPORT_UNANSWERED',
      retriable: true,
    });
  });
});
