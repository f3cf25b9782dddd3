import { connect, type Socket } from 'node:net';
import {
  type Api,
  createFrameCutter,
  decodeResponse,
  decodeResponseHeader,
  encodeRequest,
  versionsOf,
} from '@streambus/kafka';
import type { Json } from './json.ts';
import { type Message, requestFromJson, responseToJson } from './message-json.ts';

/** Behind the frame's length and the key of the API. */
const versionPlace = 6;

const timeoutMs = 30_000;

/** How an exchange ended that has no response. */
export type NoResponse = 'closed' | 'no response within 30 s';

/** One connection of a recording: requests go out at once, responses are taken in order. */
export class Connection {
  readonly #socket: Socket;
  readonly #owed: { readonly api: Api; readonly version: number }[] = [];
  readonly #frames: Uint8Array[] = [];
  #isOver = false;
  #wake: () => void = () => {};
  #lastCorrelationId = 0;

  constructor(host: string, port: number) {
    const cutter = createFrameCutter();
    this.#socket = connect({ host, port, noDelay: true });
    this.#socket.on('data', (chunk: Buffer) => {
      this.#frames.push(...cutter.push(chunk));
      this.#wake();
    });
    // The close that follows is what counts.
    this.#socket.on('error', () => {});
    this.#socket.on('close', () => {
      this.#isOver = true;
      this.#wake();
    });
  }

  /** Sends a request; its response is owed from then on, unless none is to come. */
  async send(api: Api, version: number, body: Json, clientId: string, hasResponse: boolean): Promise<void> {
    const request = await requestFromJson(api, body);
    this.#lastCorrelationId += 1;
    const header = { correlationId: this.#lastCorrelationId, clientId };
    // A version that is not described yet has at least the fields of the highest one that is.
    const frame = Buffer.concat(
      encodeRequest(api, Math.min(version, versionsOf(api).maxVersion), header, request as never),
    );
    frame.writeInt16BE(version, versionPlace);
    this.#socket.write(frame);
    if (hasResponse) this.#owed.push({ api, version });
  }

  /** Waits for the oldest pending response. */
  async receive(): Promise<{ readonly response: Json } | NoResponse> {
    const frame = await this.#nextFrame();
    if (typeof frame === 'string') return frame;
    const owed = this.#owed.shift();
    if (owed === undefined) throw new Error('a response came for no request');
    return { response: await decode(owed.api, owed.version, frame) };
  }

  close(): void {
    this.#socket.destroy();
  }

  async #nextFrame(): Promise<Uint8Array | NoResponse> {
    const deadline = Promise.withResolvers<'late'>();
    const timer = setTimeout(() => deadline.resolve('late'), timeoutMs);
    try {
      for (;;) {
        const frame = this.#frames.shift();
        if (frame !== undefined) return frame;
        if (this.#isOver) return 'closed';
        const change = new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
        if ((await Promise.race([change, deadline.promise])) === 'late') return 'no response within 30 s';
      }
    } finally {
      clearTimeout(timer);
    }
  }
}

async function decode(api: Api, version: number, frame: Uint8Array): Promise<Json> {
  const { bodyStart } = decodeResponseHeader(api, Math.min(version, versionsOf(api).maxVersion), frame);
  try {
    const response = decodeResponse(api, version, frame, bodyStart) as Message;
    return await responseToJson(api, version, response);
  } catch (thrown) {
    // A broker that does not know the version of an ApiVersions request responds in version 0 (KIP-511).
    if (api.name !== 'ApiVersions') throw thrown;
    return responseToJson(api, 0, decodeResponse(api, 0, frame, bodyStart) as Message);
  }
}
