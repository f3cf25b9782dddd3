import { type Api, apis } from '@streambus/kafka';
import { type Clock, delay } from '@streambus/runtime';
import { differences, Names, shownResponse } from './agreement.ts';
import { logIn } from './authenticate.ts';
import { type Command, parseCommand, type Shown } from './command.ts';
import { Connection } from './connection.ts';
import { isObject, type Json, mapLeaves, parseRelaxedJson, textAt } from './json.ts';
import type { Block } from './recording.ts';

type Send = Extract<Command, { readonly kind: 'send' }>;

const askAgainAfterMs = 100;
const apisByName = new Map<string, Api>(Object.values(apis).map((api) => [api.name, api]));

/** The broker that responds. */
export interface Target {
  readonly host: string;
  /** The port for connections that do not authenticate. */
  readonly port: number;
  /** The port of the listener with SASL. */
  readonly saslPort: number;
  /** Waits of the recording, and times of the results, are by this clock, which is the broker's. */
  readonly clock: Clock;
  /** How long a block with `until` asks again. */
  untilTimeoutMs(block: Block): number;
}

/** What a block came to. */
export interface BlockResult {
  readonly block: Block;
  /** Where the response differs, a line each; none where it agrees. */
  readonly differences: readonly string[];
  readonly tookMs: number;
}

/** Sends the requests of one recording to a broker, and compares the responses. */
export async function runRecording(blocks: readonly Block[], target: Target): Promise<BlockResult[]> {
  const run = new Run(target);
  const results: BlockResult[] = [];
  try {
    for (const block of blocks) {
      const startMs = target.clock.monotonicMs();
      const differences = await run.compare(block);
      results.push({ block, differences, tookMs: target.clock.monotonicMs() - startMs });
    }
  } finally {
    run.end();
  }
  return results;
}

class Run {
  readonly #target: Target;
  readonly #connections = new Map<string, Connection>();
  readonly #names = new Names();

  constructor(target: Target) {
    this.#target = target;
  }

  async compare(block: Block): Promise<readonly string[]> {
    const { response: expected } = block;
    let got: Json | string;
    try {
      got = await this.#run(parseCommand(block.command), block);
    } catch (thrown) {
      return [`cannot be run: ${thrown instanceof Error ? thrown.message : thrown}`];
    }
    if (typeof got === 'string') return got === expected.trim() ? [] : [`expected ${expected.trim()}, got ${got}`];
    const wanted = /^[{[]/.test(expected) ? parseRelaxedJson(expected) : expected.trim();
    return differences(wanted, got);
  }

  end(): void {
    for (const connection of this.#connections.values()) connection.close();
  }

  async #run(command: Command, block: Block): Promise<Json> {
    switch (command.kind) {
      case 'wait':
        await delay(this.#target.clock, command.milliseconds);
        await this.#untilRead();
        return 'ok';
      case 'close':
        this.#drop(command.connection);
        return 'ok';
      case 'login': {
        this.#drop(command.connection);
        const connection = new Connection(this.#target.host, this.#target.saslPort);
        this.#connections.set(command.connection, connection);
        return logIn(connection, command);
      }
      case 'receive':
        return this.#receive(command.connection, command);
      case 'send':
        return this.#send(command, block);
    }
  }

  /** Waits until the broker has read what was sent before: on a busy machine that may take longer than the recording waits. */
  async #untilRead(): Promise<void> {
    const connection = new Connection(this.#target.host, this.#target.port);
    try {
      for (let round = 0; round < 2; round++) {
        await connection.send(apis.apiVersions, 0, {}, 'wait', true);
        await connection.receive();
      }
    } finally {
      connection.close();
    }
  }

  async #send(command: Send, block: Block): Promise<Json> {
    const { connection: name, version, clientId, isLater, until } = command;
    const api = apisByName.get(command.api);
    if (api === undefined) throw new Error(`${command.api} is no API of ours`);
    const template = block.body.trim() === '' ? {} : parseRelaxedJson(block.body);
    const hasResponse = api.name !== 'Produce' || (isObject(template) && template['acks'] !== 0);
    const { clock } = this.#target;
    for (
      const deadline = clock.monotonicMs() + this.#target.untilTimeoutMs(block);
      ;
      await delay(clock, askAgainAfterMs)
    ) {
      const request = mapLeaves(template, (leaf) => this.#names.resolve(leaf));
      await this.#connection(name).send(api, version, request, clientId, hasResponse);
      if (isLater) return 'sent';
      if (!hasResponse) return 'no answer';
      const received = await this.#connection(name).receive();
      if (typeof received === 'string') return this.#without(name, received);
      const { response } = received;
      if (until === undefined || isSameText(textAt(response, until.path), until.value))
        return this.#show(response, command);
      if (clock.monotonicMs() > deadline) return `never ${until.path}=${until.value}`;
    }
  }

  async #receive(name: string, shown: Shown): Promise<Json> {
    const received = await this.#connection(name).receive();
    return typeof received === 'string' ? this.#without(name, received) : this.#show(received.response, shown);
  }

  #show(response: Json, shown: Shown): Json {
    this.#names.note(shown.names, response);
    return shownResponse(response, shown, this.#names);
  }

  #without(name: string, why: string): string {
    this.#drop(name);
    return why;
  }

  #connection(name: string): Connection {
    const known = this.#connections.get(name) ?? new Connection(this.#target.host, this.#target.port);
    this.#connections.set(name, known);
    return known;
  }

  #drop(name: string): void {
    this.#connections.get(name)?.close();
    this.#connections.delete(name);
  }
}

/** Whether two texts are the same, or the same number: the recorded broker writes 1000.0 where JavaScript writes 1000. */
function isSameText(one: string, other: string): boolean {
  return one === other || (one !== '' && other !== '' && Number(one) === Number(other));
}
