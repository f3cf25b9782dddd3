import { silentLogger } from '@streambus/runtime';
import { describe, expect, it, vi } from 'vitest';
import { decodeRejection, encodeRejection, envelopeCodec } from '../src/messenger/envelope.ts';
import { createScriptedMessenger, type ScriptedMessenger } from './support/scripted-messenger.ts';

const started = ({ handled }: ScriptedMessenger): string[] =>
  [...handled].map(([text, { signal }]) => (signal.aborted ? `${text} aborted` : text));

describe('with a request in each state', () => {
  /** Request 1 has a queued response, 2 and 3 are cancelled but still run, 4 runs, and 5 waits. */
  async function start() {
    const node = createScriptedMessenger({ maxOpenRequests: 3 });
    node.setResult('queue-full');
    node.deliver('request', 1, 'done');
    node.handled.get('done')?.resolve('ok');
    await node.take();
    for (const id of [2, 3]) {
      node.deliver('request', id, `${id}`);
      node.deliver('cancel', id);
    }
    node.deliver('request', 4, 'running');
    node.deliver('request', 5, 'waiting');
    return node;
  }

  it.each<[string, (node: ScriptedMessenger) => unknown, string[]]>([
    ['a lost connection', (node) => [node.disconnect(), node.connect()], []],
    ['a removal', (node) => node.events.onPeerRemoved?.(2), []],
    ['cancellation', (node) => [1, 4, 5, 6].map((id) => node.deliver('cancel', id)), []],
    ['a stop', (node) => node.messenger.stop(), ['response 1 ok', 'failure 4 interrupted', 'failure 5 stopping']],
  ])('%s aborts the running handler, starts no other, and sends no late response', async (_, end, sent) => {
    const node = await start();
    end(node);
    node.makeRoom();
    node.handled.get('2')?.reject(new Error('aborted'));
    for (const { resolve } of node.handled.values()) resolve('late');
    expect(await node.take()).toEqual(sent);
    expect(started(node)).toEqual(['done', '2 aborted', '3 aborted', 'running aborted']);
    expect(node.logger.lines).toEqual([]);
  });

  it('each counts as open, and its id cannot start another handler', async () => {
    const node = await start();
    for (const id of [1, 4, 5, 6]) node.deliver('request', id, 'further');
    node.makeRoom();
    for (const { resolve } of node.handled.values()) resolve('ok');
    expect(await node.take()).toEqual(['response 1 ok', 'failure 6 busy', 'response 4 ok']);
    expect(started(node).slice(3)).toEqual(['running', 'waiting']);
  });

  it('a restarted caller that uses the same ids gets none of the old responses', async () => {
    const node = await start();
    node.disconnect();
    node.connect();
    for (const id of [1, 4, 5]) node.deliver('request', id, `new ${id}`);
    for (const { resolve } of node.handled.values()) resolve('old');
    expect(await node.take()).toEqual([]);
    for (const [text, { resolve }] of node.handled) resolve(text);
    expect(await node.take()).toEqual(['response 1 new 1', 'response 4 new 4', 'response 5 new 5']);
  });
});

describe.each([true, false])('with exposesErrors %s', (exposesErrors) => {
  it.each<[string, string, number, (node: ScriptedMessenger) => unknown]>([
    ['no-handler', 'a', 0, (node) => node.removeHandler()],
    ['stopping', 'a', 0, (node) => node.messenger.stop()],
    ['invalid-request', 'undecodable', 1, () => {}],
  ])('%s runs no handler, and frees its place', async (type, body, logged, prepare) => {
    const node = createScriptedMessenger({ exposesErrors, maxOpenRequests: 1 });
    prepare(node);
    for (const id of [1, 2]) {
      node.deliver('request', id, body);
      expect(await node.take()).toEqual([exposesErrors ? `failure ${id} ${type}` : `failure ${id}`]);
    }
    expect([node.handled.size, node.logger.lines.length]).toEqual([0, 2 * logged]);
  });

  it.each([
    ['handler-failed', () => Promise.reject(new Error('why'))],
    ['invalid-response', () => 'unencodable'],
    ['response-too-large', () => 'large'],
  ])('%s is reported and logged', async (type, respond) => {
    const node = createScriptedMessenger({ exposesErrors });
    node.setResult((line) => (line === 'response 1 large' ? 'too-large' : 'queued'));
    node.deliver('request', 1, 'a');
    node.handled.get('a')?.resolve(respond());
    expect(await node.take()).toEqual([exposesErrors ? `failure 1 ${type}` : 'failure 1']);
    expect(node.logger.lines).toMatchObject([{ fields: { peer: 2, request: 'echo' } }]);
    expect(started(node)).toEqual(['a']);
  });

  it.each([true, false])('an error is a warning only if it would be lost (logger: %s)', async (hasLogger) => {
    using warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    const node = createScriptedMessenger({ exposesErrors }, {}, hasLogger ? {} : { logger: silentLogger });
    node.deliver('request', 1, 'a');
    // The same text would cause only one warning.
    node.handled.get('a')?.reject(new Error(crypto.randomUUID()));
    await node.take();
    expect(warn).toHaveBeenCalledTimes(exposesErrors || hasLogger ? 0 : 1);
  });
});

describe('the limits of a node', () => {
  it('count the bytes of each peer, and a refusal frees none', async () => {
    const node = createScriptedMessenger({ maxOpenBytes: 4 });
    for (const [id, body] of ['aa', 'bbb', 'cc', 'd'].entries()) node.deliver('request', id, body);
    node.deliver('request', 0, 'eeeee', 3);
    node.handled.get('eeeee')?.resolve('ok');
    expect(await node.take()).toEqual(['failure 1 busy', 'failure 3 busy', 'response 0 ok to 3']);
    expect([...node.handled.values()].map(({ from }) => from)).toEqual([2, 2, 3]);
  });

  it.each([false, true])('count the bytes of a cancelled handler (failFast: %s)', async (failFast) => {
    const node = createScriptedMessenger({ maxOpenBytes: 4, failFast });
    node.deliver('request', 1, 'aa');
    node.deliver('cancel', 1);
    node.deliver('request', 2, 'bbb');
    node.deliver('request', 3, 'c');
    expect([await node.take(), node.handled.has('c')]).toEqual(failFast ? [['failure 2 busy'], true] : [[], false]);
    node.deliver('cancel', 2);
    expect(started(node)).toEqual(['aa aborted', 'c']);
  });

  it.each(['too-large', 'peer-down', 'stopped'] as const)(
    'do not count a response that fails as %s',
    async (result) => {
      const node = createScriptedMessenger({ maxOpenRequests: 1 });
      const offered: string[] = [];
      node.setResult((line) => {
        offered.push(line);
        return result;
      });
      node.deliver('request', 1, 'a');
      node.handled.get('a')?.resolve('ok');
      await node.take();
      node.deliver('request', 2, 'b');
      expect(started(node)).toEqual(['a', 'b']);
      expect(offered.slice(1)).toEqual(result === 'too-large' ? ['failure 1 response-too-large', 'failure 1'] : []);
    },
  );

  it('bound the refusals for a peer that does not read', async () => {
    const node = createScriptedMessenger({ maxOpenRequests: 1, exposesErrors: false });
    node.setResult('queue-full');
    for (let id = 1; id <= 16_385; id++) node.deliver('request', id);
    node.makeRoom();
    expect((await node.take()).at(-1)).toBe('failure 16384');
  });
});

describe('admits', () => {
  it.each<[string, () => unknown]>([
    ['returns false', () => false],
    ['returns a promise', async () => true],
    ['throws', () => JSON.parse('')],
  ])('keeps requests and messages from their handlers if it %s', async (_, refuse) => {
    const node = createScriptedMessenger({}, {}, { admits: (from) => from === 3 || (refuse() as boolean) });
    const onNote = vi.fn(() => 'for backpressure');
    node.messenger.receive(node.notes, onNote);
    expect([2, 3].map((from) => node.deliverNote(from, 'a'))).toEqual([undefined, 'for backpressure']);
    for (const from of [2, 3]) node.deliver('request', 1, `from ${from}`, from);
    expect(await node.take()).toEqual(['failure 1 not-admitted']);
    expect([started(node), onNote.mock.calls]).toEqual([['from 3'], [[3, 'a']]]);
  });

  it('decides when the handler would start, not when the request arrives', async () => {
    const admits = vi.fn(() => true);
    const node = createScriptedMessenger({ maxOpenRequests: 1 }, {}, { admits });
    node.deliver('request', 1, 'a');
    node.deliver('cancel', 1);
    node.deliver('request', 2, 'b');
    admits.mockReturnValue(false);
    node.handled.get('a')?.resolve('');
    expect([await node.take(), node.logger.lines]).toEqual([['failure 2 not-admitted'], []]);
  });
});

it('a handler is replaced only after its removal, which does not affect its successor', async () => {
  const node = createScriptedMessenger();
  node.deliver('request', 1);
  expect(() => node.messenger.handle(node.echo, () => 'refused')).toThrow('has a handler already');
  node.removeHandler();
  node.messenger.handle(node.echo, () => 'successor');
  node.removeHandler();
  node.deliver('request', 2);
  expect(await node.take()).toEqual(['response 2 successor']);
  node.messenger.receive(node.notes, () => 'received')();
  expect(node.deliverNote(2, 'a')).toBeUndefined();
});

it('an envelope has a known kind and an unsigned id of 32 bits, and the texts of a failure are cut', () => {
  const envelope = { kind: 'cancel', id: 0xfedc_ba98, chunks: [Buffer.of()] } as const;
  expect(envelopeCodec.decode(envelopeCodec.encode(envelope))).toEqual(envelope);
  for (const bytes of [[], [0, 0, 0, 0], [4, 0, 0, 0, 0]])
    expect(() => envelopeCodec.decode(Buffer.from(bytes))).toThrow('invalid message of a request');
  const long = encodeRejection({ type: 'busy', message: 'x'.repeat(1001), code: 7 });
  expect(decodeRejection(long)).toEqual({ type: 'busy', message: 'x'.repeat(1000), code: 7 });
});

it('a failed call to a peer does not make the messenger forget the handlers of that peer', async () => {
  const node = createScriptedMessenger();
  node.deliver('request', 1, 'a');
  node.setResult('stopped');
  node.request('b');
  await node.take();
  node.disconnect();
  expect(started(node)).toEqual(['a aborted']);
});
