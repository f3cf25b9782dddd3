import { createManualClock, createRecordingLogger } from '@streambus/runtime/testing';
import {
  type AnyChannel,
  type CallOptions,
  type ChannelOptions,
  type Codec,
  createMessenger,
  defineChannel,
  defineRequest,
  type MessageHandler,
  type MessengerDependencies,
  type MessengerError,
  type MessengerTransport,
  type RequestOptions,
  type SendResult,
  type TransportListener,
} from '@streambus/transport';
import { type Envelope, envelopeCodec } from '../../src/messenger/envelope.ts';

/** One byte per character. It cannot encode `unencodable` or decode `undecodable`. */
export const textCodec: Codec<string> = {
  encode(text) {
    if (text === 'unencodable') throw new Error(text);
    return Buffer.from(text);
  },
  decode(bytes) {
    const text = Buffer.from(bytes).toString();
    if (text === 'undecodable') throw new Error(text);
    return text;
  },
};

/** A call of the handler, which the test ends. */
interface HandlerCall extends PromiseWithResolvers<string> {
  readonly from: number;
  readonly signal: AbortSignal;
}

/** The messenger of node 1, on a transport whose results, events and messages the test decides. */
export function createScriptedMessenger(
  requestOptions: Partial<RequestOptions<string, string>> = {},
  channelOptions: Partial<ChannelOptions<string>> = {},
  dependencies: MessengerDependencies = {},
) {
  const [clock, logger] = [createManualClock(), createRecordingLogger()];
  const echo = defineRequest({ name: 'echo', request: textCodec, response: textCodec, ...requestOptions });
  const notes = defineChannel({ name: 'notes', codec: textCodec, ...channelOptions });
  const receivers = new Map<AnyChannel, MessageHandler<never>>();
  const events: TransportListener = {};
  const sent: string[] = [];
  let decide = (_line: string, _to: number): SendResult => 'queued';
  const transport: MessengerTransport = {
    nodeId: 1,
    maxMessageBytes: 200,
    send: () => 'stopped',
    trySend(to, channel, chunks) {
      const bytes = Buffer.concat(chunks);
      const line = channel === notes ? `note ${bytes}` : describe(envelopeCodec.decode(bytes));
      const result = decide(line, to);
      if (result === 'queued') sent.push(to === 2 ? line : `${line} to ${to}`);
      return result;
    },
    receive(channel, handler) {
      receivers.set(channel, handler);
      return () => receivers.delete(channel);
    },
    subscribe(listener) {
      Object.assign(events, listener);
      return () => {};
    },
  };
  const messenger = createMessenger(transport, [echo, notes], { clock, logger, ...dependencies });
  const handled = new Map<string, HandlerCall>();
  const removeHandler = messenger.handle(echo, (from, text, { signal }) => {
    const call = { ...Promise.withResolvers<string>(), from, signal };
    handled.set(text, call);
    return call.promise;
  });
  const ended: string[] = [];
  const errors = new Map<string, MessengerError>();
  const track = (text: string, call: Promise<unknown>): void =>
    void call.then(
      (response = 'written') => ended.push(`${text}: ${response}`),
      (error: MessengerError) => {
        errors.set(text, error);
        ended.push(`${text}: ${error.code.replace('MESSENGER_', '')} ${error.outcome}`);
      },
    );
  const setResult = (result: SendResult | typeof decide): void => {
    decide = typeof result === 'string' ? () => result : result;
  };
  return {
    clock,
    logger,
    messenger,
    echo,
    notes,
    events,
    errors,
    handled,
    removeHandler,
    setResult,
    request: (text: string, options?: CallOptions, to = 2) => track(text, messenger.request(to, echo, text, options)),
    write: (text: string, options?: CallOptions, to = 2) => track(text, messenger.write(to, notes, text, options)),
    deliver: (kind: Envelope['kind'], id: number, body = '', from = 2) =>
      receivers.get(echo)?.(from, { kind, id, chunks: [Buffer.from(body)] } as never),
    deliverNote: (from: number, text: string) => receivers.get(notes)?.(from, text as never),
    connect(): void {
      setResult('queued');
      events.onPeerUp?.({ id: 2, incarnation: 1, features: 0 });
    },
    disconnect(): void {
      setResult('peer-down');
      events.onPeerDown?.(2, 'reset');
    },
    makeRoom(): void {
      setResult('queued');
      for (const { name } of [echo, notes]) events.onRoom?.(2, name);
    },
    /** Since the last call: the sent messages in order, then the ended calls by name. */
    async take(): Promise<string[]> {
      await clock.settle();
      return [...sent.splice(0), ...ended.splice(0).sort()];
    },
  };
}

export type ScriptedMessenger = ReturnType<typeof createScriptedMessenger>;

function describe({ kind, id, chunks }: Envelope): string {
  const body = Buffer.concat(chunks).toString();
  return `${kind} ${id} ${kind === 'failure' && body !== '' ? JSON.parse(body).type : body}`.trimEnd();
}
