import type { BrokerServices } from '@streambus/handlers';
import { decodeRequestHeader } from '@streambus/kafka';
import { assert, type Clock, inMemory } from '@streambus/runtime';
import { anonymous, type Principal, parsePrincipal } from '@streambus/security';
import {
  createServerMetrics,
  type Handler,
  type KafkaServer,
  type RequestContext,
  RequestRouter,
} from '@streambus/server';
import { superUsersOf } from '@streambus/settings';
import type { FaultRule } from './fault-rule.ts';
import { RequestFaults } from './request-faults.ts';

/** The operations that a test can run inside a broker. The broker may run in this process or in another one. */
export interface BrokerAgent {
  addFault(rule: FaultRule): Promise<void>;
  /** The fault affects no further request. */
  endFault(id: number): Promise<void>;
  /** Removes faults, and sends the responses that they delay. @param ids - default: all */
  clearFaults(ids?: readonly number[]): Promise<void>;
  /** Responds to no client until {@link resume}. */
  pause(): Promise<void>;
  resume(): Promise<void>;
  /** Closes the connections of all clients. */
  disconnect(): Promise<void>;
  /** Removes the records that retention would remove after this time. */
  applyRetention(afterMs: number): Promise<void>;
  /** Moves the time ahead at which records are appended and become due. */
  advanceTime(durationMs: number): Promise<void>;
  /** Starts the work that is due. @returns whether everything that was due by `timeMs` is done */
  catchUp(timeMs: number): Promise<boolean>;
  /** Handles a request (without its length prefix) in process, bypassing all faults. */
  exchange(request: Uint8Array): Promise<Uint8Array>;
}

interface CatchingUp {
  catchUp(timeMs: number): boolean;
}

/** The hooks through which a starting broker gives its parts to the agent. */
export interface AgentObserver {
  onServices(services: BrokerServices): void;
  onHost(host: CatchingUp): void;
  isSilenced(): boolean;
  replaceHandlers(handlers: readonly Handler[], server: KafkaServer): readonly Handler[];
}

export interface LocalAgentDependencies {
  readonly clock: Clock;
  /** Consumes one use of a fault. @returns false if no use is left */
  take(id: number): boolean | Promise<boolean>;
}

/** The agent of a broker in this process, which is started with its `clock` and `observer`. */
export class LocalAgent implements BrokerAgent {
  readonly clock: Clock & { advancedMs: number };
  readonly observer: AgentObserver;
  readonly #faults: RequestFaults;
  #services: BrokerServices | undefined;
  #host: CatchingUp | undefined;
  #server: KafkaServer | undefined;
  #router: RequestRouter | undefined;

  constructor({ clock, take }: LocalAgentDependencies) {
    this.clock = {
      wallTimeMs: () => clock.wallTimeMs(),
      monotonicMs: () => clock.monotonicMs(),
      setTimer: (delayMs, callback) => clock.setTimer(delayMs, callback),
      nextTurn: (callback) => clock.nextTurn(callback),
      advancedMs: 0,
    };
    this.#faults = new RequestFaults({
      clock,
      take,
      topicId: (name) => this.#services?.store.state.topics.get(name)?.topicId,
      disconnect: (client) => this.#server?.disconnect(client),
    });
    this.observer = {
      onServices: (services) => {
        this.#services = services;
      },
      onHost: (host) => {
        this.#host = host;
      },
      isSilenced: () => this.#faults.isPaused,
      replaceHandlers: (handlers, server) => this.#replace(handlers, server),
    };
  }

  async addFault(rule: FaultRule): Promise<void> {
    this.#faults.add(rule);
  }

  async endFault(id: number): Promise<void> {
    this.#faults.end(id);
  }

  async clearFaults(ids?: readonly number[]): Promise<void> {
    this.#faults.clear(ids);
  }

  async pause(): Promise<void> {
    this.#faults.pause();
  }

  async resume(): Promise<void> {
    this.#faults.resume();
  }

  async disconnect(): Promise<void> {
    this.#server?.disconnect();
  }

  /** The clock stays as it is, because the broker keeps working meanwhile and would run delayed jobs early. */
  async applyRetention(afterMs: number): Promise<void> {
    await this.#services?.partitions.maintain(() => true, afterMs);
  }

  async advanceTime(durationMs: number): Promise<void> {
    this.clock.advancedMs += durationMs;
  }

  async catchUp(timeMs: number): Promise<boolean> {
    return this.#host?.catchUp(timeMs) ?? false;
  }

  async exchange(request: Uint8Array): Promise<Uint8Array> {
    assert(this.#router !== undefined, 'the broker serves requests');
    const header = decodeRequestHeader(request);
    const { chunks } = await this.#router.dispatch(request, header, this.#context(header.apiVersion), () => {});
    return Buffer.concat(inMemory(chunks)).subarray(4);
  }

  /** Lets all requests pass, so that the broker can shut down in time. */
  release(): void {
    this.#faults.clear();
    this.#faults.resume();
  }

  #replace(handlers: readonly Handler[], server: KafkaServer): readonly Handler[] {
    this.#server = server;
    // These metrics are never exposed.
    const meter = createServerMetrics().request('');
    this.#router = new RequestRouter(handlers, () => meter, this.clock);
    return handlers.map((handler) => this.#faults.wrap(handler));
  }

  #context(apiVersion: number): RequestContext {
    const address = { host: '127.0.0.1', port: 0 };
    return {
      apiVersion,
      clientId: 'streambus-testing',
      software: { name: '', version: '' },
      principal: this.#principal,
      remoteAddress: address,
      listener: 'PLAINTEXT',
      advertisedAddress: address,
      signal: new AbortController().signal,
      answerMemory: { reserve: (bytes) => bytes, release() {} },
      onHurry() {},
      onSent() {},
      failUnanswered() {},
    };
  }

  /** A test may do everything, also where clients have to authenticate. */
  get #principal(): Principal {
    const [user] = this.#services === undefined ? [] : superUsersOf(this.#services.config);
    return (user === undefined ? undefined : parsePrincipal(user)) ?? anonymous;
  }
}
