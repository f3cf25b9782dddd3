import { createNodeNetwork, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { createTransport, type Peer, type Transport } from '@streambus/transport';
import { channelList, channels, clusterId, host, limits, victimId } from './plan.ts';

const intervalMs = 5;
/** Most requests are short; every so many is one that goes in chunks. */
const shortBytes = 64;
const longBytes = 150_000;
const longEvery = 100;
const responsesTimeoutMs = 20_000;
const keptProblems = 10;

/** A peer that asks the victim all the time, and must never notice anything. */
export class Canary {
  readonly nodeId: number;
  /** From a request until its response, of those that came while {@link isTimed}. */
  readonly delaysMs: number[] = [];
  isTimed = false;
  readonly problems: string[] = [];
  readonly #transport: Transport;
  #timer: NodeJS.Timeout | undefined;
  #sent = 0;
  #responseCount = 0;
  #sentMs: number[] = [];
  #wake: (() => void) | undefined;

  private constructor(nodeId: number) {
    this.nodeId = nodeId;
    this.#transport = createTransport(
      { clusterId, nodeId, listen: { host, port: 0 }, channels: channelList, maxMessageBytes: limits.maxMessageBytes },
      { clock: nodeClock, random: nodeRandom, network: createNodeNetwork() },
    );
    this.#transport.receive(channels.responses, (_from, response) => this.#hear(response));
    this.#transport.subscribe({
      onPeerUp: () => this.#wake?.(),
      onPeerDown: (_id, reason) => this.#report(`canary ${nodeId} lost the victim: ${reason}`),
      onUnreachable: () => this.#report(`canary ${nodeId} lost messages`),
    });
  }

  static async start(nodeId: number): Promise<Canary> {
    const canary = new Canary(nodeId);
    await canary.#transport.start();
    return canary;
  }

  get sent(): number {
    return this.#sent;
  }

  /** As the victim has to know it. */
  get peer(): Peer {
    return { id: this.nodeId, address: { host, port: this.#transport.address?.port ?? 0 } };
  }

  /** Resolves when the victim, which has to know this one already, is connected; from then on it is asked. */
  async begin(port: number): Promise<void> {
    const up = new Promise<void>((resolve) => {
      this.#wake = resolve;
    });
    this.#transport.setPeers([{ id: victimId, address: { host, port } }]);
    await up;
    this.#timer = setInterval(() => this.#ask(), intervalMs);
  }

  /** Asks no more; resolves when every response has come, or too much time has passed. */
  async end(): Promise<void> {
    clearInterval(this.#timer);
    const deadline = performance.now() + responsesTimeoutMs;
    while (this.#responseCount < this.#sent && performance.now() < deadline) {
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
    if (this.#responseCount < this.#sent) {
      this.#report(`canary ${this.nodeId} has ${this.#responseCount} responses to ${this.#sent} requests`);
    }
    const [victim] = this.#transport.metrics().peers;
    if (victim?.connects !== 1) this.#report(`canary ${this.nodeId} was connected ${victim?.connects} times`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#timer);
    await this.#transport.stop();
  }

  #report(problem: string): void {
    if (this.problems.length < keptProblems) this.problems.push(problem);
  }

  #ask(): void {
    const request = Buffer.alloc(this.#sent % longEvery === longEvery - 1 ? longBytes : shortBytes, this.#sent & 0xff);
    request.writeDoubleBE(this.#sent, 0);
    const result = this.#transport.send(victimId, channels.requests, request);
    if (result !== 'queued') {
      this.#report(`canary ${this.nodeId}: a request was not queued: ${result}`);
      return;
    }
    this.#sent++;
    this.#sentMs.push(performance.now());
  }

  #hear(response: Uint8Array): void {
    const view = Buffer.from(response.buffer, response.byteOffset, response.length);
    const expected = this.#responseCount++;
    const wantedBytes = expected % longEvery === longEvery - 1 ? longBytes : shortBytes;
    const isRight =
      view.readDoubleBE(0) === expected && view.length === wantedBytes && view.at(-1) === (expected & 0xff);
    if (!isRight) this.#report(`canary ${this.nodeId}: response ${expected} is ${view.readDoubleBE(0)}`);
    const sentMs = this.#sentMs.shift() ?? Number.NaN;
    if (this.isTimed) this.delaysMs.push(performance.now() - sentMs);
  }
}
