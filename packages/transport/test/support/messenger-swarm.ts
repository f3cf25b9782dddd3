import { delay } from '@streambus/runtime';
import {
  bytesCodec,
  type CallOptions,
  createMessenger,
  defineChannel,
  defineRequest,
  type Messenger,
  MessengerError,
  type NodeId,
} from '@streambus/transport';
import { expect } from 'vitest';
import { numbered, numberOf, type SimulatedNode, SimulatedWorld } from './simulated-world.ts';

const ids = [1, 2, 3];

/** A call, as its caller and its receivers saw it. */
interface Call {
  readonly number: number;
  readonly kind: 'request' | 'write';
  readonly caller: SimulatedNode;
  handled: number;
  result: 'pending' | 'ok' | MessengerError;
}

interface Member {
  readonly node: SimulatedNode;
  readonly messenger: Messenger;
}

/**
 * Three nodes that call each other through small queues, while connections are reset and stalled, and processes are
 * killed and stopped. Most calls have no timeout, so that a timeout cannot hide a call that hangs.
 */
export class MessengerSwarm {
  readonly calls: Call[] = [];
  /** How often a step found a queue of the transport full. */
  fullQueues = 0;
  readonly #world: SimulatedWorld;
  readonly #members = new Map<NodeId, Member>();
  readonly #violations: string[] = [];
  readonly #work;
  readonly #events = defineChannel({ name: 'events', codec: bytesCodec, maxQueuedMessages: 4, backpressure: true });

  constructor(seed: number) {
    this.#world = new SimulatedWorld(ids, seed, 4096);
    const maxOpenRequests = [1, 8, 600][this.#below(3)] as number;
    const work = defineRequest({ name: 'work', request: bytesCodec, response: bytesCodec, maxOpenRequests });
    // A small queue makes responses, failures and cancellations wait too.
    this.#work = { ...work, maxQueuedMessages: 4, failFast: this.#below(4) === 0 };
  }

  /** Makes 2,000 calls under faults, heals the network, and checks that every call has ended correctly. */
  async run(): Promise<void> {
    const { clock } = this.#world;
    for (const id of ids) await this.#start(id);
    for (let step = 0; step < 20; step++) {
      this.#callMany(100);
      await clock.advance(this.#below(3) === 0 ? this.#below(700) : this.#below(5));
      this.#countFullQueues();
      await this.#injectFault();
    }
    this.#world.heal();
    const hanging = (): Call[] => this.calls.filter(({ caller, result }) => caller.alive && result === 'pending');
    for (let second = 0; second < 60 && hanging().length > 0; second++) await clock.advance(1000);
    expect(hanging().map(({ kind, number }) => `${kind} ${number} hangs`)).toEqual([]);
    await clock.until(Promise.all([...this.#members.values()].map(({ node }) => node.transport.stop())));
    for (const { number, kind, handled, result } of this.calls) {
      const isRejected = result instanceof MessengerError && result.outcome === 'rejected';
      const fewest = kind === 'request' && result === 'ok' ? 1 : 0;
      if (handled < fewest || handled > (isRejected ? 0 : 1))
        this.#violations.push(`${kind} ${number} was handled ${handled} times, with the result ${result}`);
    }
    expect(this.#violations).toEqual([]);
  }

  #below(limit: number): number {
    return this.#world.random.below(limit);
  }

  #pick(): Member {
    return this.#members.get(1 + this.#below(ids.length)) as Member;
  }

  async #start(id: NodeId): Promise<void> {
    const { clock } = this.#world;
    const node = this.#world.createNode({ nodeId: id, channels: [this.#work, this.#events] });
    const messenger = createMessenger(node.transport, [this.#work], { clock });
    const running = new Map<NodeId, number>();
    const lastNumbers = new Map<string, number>();
    const note = (stream: string, bytes: Uint8Array): void => {
      const number = numberOf(bytes);
      if (number <= (lastNumbers.get(stream) ?? -1)) this.#violations.push(`call ${number} is out of order`);
      lastNumbers.set(stream, number);
      (this.calls[number] as Call).handled++;
    };
    messenger.handle(this.#work, async (from, bytes) => {
      note(`requests of ${from}`, bytes);
      const count = (running.get(from) ?? 0) + 1;
      if (count > this.#work.maxOpenRequests) this.#violations.push(`${count} handlers run for node ${from}`);
      running.set(from, count);
      if (this.#below(8) === 0) await delay(clock, this.#below(100));
      running.set(from, (running.get(from) ?? 0) - 1);
      if (this.#below(10) === 0) throw new Error('failed');
      return bytes;
    });
    messenger.receive(this.#events, (from, bytes) => {
      note(`messages of ${from}`, bytes);
      return this.#below(4) === 0 ? delay(clock, 50) : undefined;
    });
    node.transport.subscribe({
      onUnreachable: (peer, cause) => {
        if (cause !== 'peer-down') this.#violations.push(`node ${id} lost messages to ${peer}: ${cause}`);
      },
    });
    this.#members.set(id, { node, messenger });
    await node.transport.start();
  }

  #callMany(count: number): void {
    const { node, messenger } = this.#pick();
    const controller = new AbortController();
    this.#world.clock.setTimer(this.#below(200), () => controller.abort());
    const endless = { timeoutMs: Number.POSITIVE_INFINITY };
    const choices: CallOptions[] = [endless, endless, endless, { signal: controller.signal }, { timeoutMs: 50 }];
    for (let made = 0; made < count; made++) {
      const to = this.#pick().node.id;
      const kind = to !== node.id && this.#below(3) === 0 ? 'write' : 'request';
      const call: Call = { number: this.calls.length, kind, caller: node, handled: 0, result: 'pending' };
      this.calls.push(call);
      const bytes = numbered(call.number, this.#below(100) === 0 ? 70_000 : 8 + this.#below(500));
      const options = choices[this.#below(choices.length)];
      const done =
        kind === 'write'
          ? messenger.write(to, this.#events, bytes, options)
          : messenger.request(to, this.#work, bytes, options).then((response) => {
              if (Buffer.compare(response, bytes) !== 0)
                this.#violations.push(`call ${call.number} got a wrong response`);
            });
      done.then(
        () => (call.result = 'ok'),
        (error: unknown) => {
          if (error instanceof MessengerError) call.result = error;
          else this.#violations.push(`call ${call.number} threw ${error}`);
        },
      );
    }
  }

  #countFullQueues(): void {
    for (const { node } of this.#members.values())
      for (const { channels } of node.transport.metrics().peers)
        this.fullQueues += Object.values(channels).filter(({ queuedMessages }) => queuedMessages === 4).length;
  }

  async #injectFault(): Promise<void> {
    const world = this.#world;
    const { node } = this.#pick();
    const network = world.between(node.id, world.others(node.id)[this.#below(2)] as NodeId);
    const fault = this.#below(8);
    if (fault === 0) network.resetConnections();
    else if (fault === 1) world.stall(network);
    else if (fault === 2) world.heal();
    else if (fault <= 5) {
      if (fault === 3) node.kill();
      else if (fault === 4) node.losePower();
      else await world.clock.until(node.transport.stop());
      await world.clock.advance(1 + this.#below(100));
      await this.#start(node.id);
    }
  }
}
