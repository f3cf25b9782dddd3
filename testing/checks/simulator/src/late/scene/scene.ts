import { isDeepStrictEqual } from 'node:util';
import { type Admin, ClientError, type Cluster, createCluster, type TopicOptions } from '@streambus/client';
import { type Api, apis, errorByCode, type RequestInputOf, type ResponseOf } from '@streambus/kafka';
import { assert } from '@streambus/runtime';
import { kafkaPort } from '../../cluster/broker-life.ts';
import type { Member } from '../../cluster/member.ts';
import { Violation } from '../../invariants/invariant.ts';
import { KafkaClient } from '../../kafka/kafka-client.ts';
import { NoResponse } from '../../kafka/kafka-connection.ts';
import type { Program } from '../../product/clients/program.ts';
import { chance } from '../../product/setup/product-traits.ts';
import type { Site } from '../../product/stage/site.ts';
import { pick } from '../../setup/pick.ts';
import { HoldingNetwork } from './holding-network.ts';

const requestTimeoutMs = 2000;
export const saslPort = 9094;

/** A broker's id, one that stays the same for the case, the leader of the case's partition, or its coordinator. */
type Target = number | 'any' | 'leader' | 'group' | 'transaction';

/** The clients of one case. Its topic, group, queue, user and so on all have the same {@link name}. */
export class Scene {
  readonly program: Program;
  readonly site: Site;
  readonly name: string;
  readonly network: HoldingNetwork;
  readonly client: Cluster;
  readonly admin: Admin;
  /** The client never sees a reset, so that there is time for a move before it repeats its request. */
  waitsForTimeout = false;
  readonly #request: string;
  readonly #kafka: KafkaClient;
  readonly #anyBroker: number;

  /** @param request - the name of the request to hold */
  constructor(program: Program, name: string, request: string) {
    const [site] = program.stage.sites;
    const network = new HoldingNetwork(program.network, program.process.clock);
    this.program = program;
    this.site = site;
    this.name = name;
    this.network = network;
    this.#request = request;
    this.client = createCluster(
      site.bootstrap,
      { clientId: name, requestTimeoutMs, timeoutMs: 30_000 },
      { ...program.ports, dial: (address, timeoutMs) => network.connect(address, { timeoutMs }) },
    );
    this.admin = this.client.admin;
    const { parts } = program.protocol(site);
    this.#kafka = new KafkaClient({ ...parts, network, traits: { ...parts.traits, requestTimeoutMs } });
    this.#anyBroker = pick(program.random, site.members).id;
  }

  /** Holds the next request of the case's kind. */
  hold(matches: (body: unknown) => boolean = () => true): void {
    const { random, stage } = this.program;
    const resets = !this.waitsForTimeout && chance(random, 50);
    stage.count(resets ? 'the client sees a reset' : 'the client times out');
    this.network.trap = { name: this.#request, matches, resetAfterMs: resets ? 1 + random.below(300) : undefined };
  }

  /** Holds the first request of an operation, which is repeated unless the client does that itself. */
  async delayed<T>(operation: () => Promise<T>): Promise<T> {
    this.hold();
    const result = await operation().catch((thrown: unknown) => {
      if (thrown instanceof NoResponse || (thrown instanceof ClientError && thrown.outcome === 'unknown'))
        return operation();
      throw thrown;
    });
    assert(this.network.held !== undefined, () => `the operation sends ${this.#request}`);
    return result;
  }

  /** Sends one request, and returns its response with any errors. @throws NoResponse */
  async send<A extends Api>(target: Target, api: A, version: number, body: RequestInputOf<A>): Promise<ResponseOf<A>> {
    return await this.#kafka.call(await this.brokerOf(target), api, version, body);
  }

  /** Sends a request until it succeeds. @throws for an error that clients do not retry */
  async call<A extends Api>(target: Target, api: A, version: number, body: RequestInputOf<A>): Promise<ResponseOf<A>> {
    for (; ; await this.program.sleep(50)) {
      const response = await this.#kafka.attempt(() => this.send(target, api, version, body));
      const errors = errorsIn(response);
      if (response !== undefined && errors.length === 0) return response;
      this.program.note(`${api.name}: ${response === undefined ? 'no response' : errors.map(({ name }) => name)}`);
      if (errors.some(({ retriable }) => !retriable))
        throw new Violation('The Client Goes On', `${api.name} is refused: ${JSON.stringify(response)}`);
    }
  }

  /** One request to the schema registry. @throws NoResponse */
  async http(method: string, path: string, body?: object): Promise<{ status: number; body: unknown }> {
    const { host } = this.site.cluster.member(this.#anyBroker).machine;
    const content = body === undefined ? '' : JSON.stringify(body);
    const headers = `Host: ${host}\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: ${content.length}`;
    const connection = await this.network.connect({ host, port: kafkaPort }, { timeoutMs: requestTimeoutMs });
    const timer = this.network.clock.setTimer(requestTimeoutMs, () => connection.destroy());
    let received = '';
    await new Promise<unknown>((onClose) => {
      const onData = (chunk: Uint8Array): void => {
        received += Buffer.from(chunk).toString();
      };
      connection.start({ onData, onClose });
      connection.write([Buffer.from(`${method} ${path} HTTP/1.1\r\n${headers}\r\n\r\n${content}`)]);
    });
    timer.cancel();
    if (received === '') throw new NoResponse(`${method} ${path}`);
    return { status: Number(received.slice(9, 12)), body: JSON.parse(received.slice(received.indexOf('\r\n\r\n'))) };
  }

  async brokerOf(target: Target): Promise<number> {
    if (typeof target === 'number') return target;
    if (target === 'any') return this.#anyBroker;
    if (target === 'leader') return this.partition?.leader ?? this.#anyBroker;
    const key = { key: this.name, keyType: target === 'group' ? 0 : 1 };
    return (await this.call('any', apis.findCoordinator, 2, key)).nodeId;
  }

  /** The broker to which the held request is on its way. */
  get receiver(): Member {
    const member = this.site.members.find(({ machine }) => machine.host === this.network.held?.remoteAddress.host);
    assert(member !== undefined, 'a request to a broker is held');
    return member;
  }

  /** The case's topic in the newest metadata. */
  get topic() {
    return this.site.metadata?.topics.get(this.name);
  }

  get partition() {
    return this.topic?.partitions[0];
  }

  /** Creates the case's topic with one partition, and writes these values to it. @returns its id */
  async createTopic(values: readonly string[] = [], options: TopicOptions = {}): Promise<string> {
    await this.admin.createTopic(this.name, { partitions: 1, ...options });
    for (const value of values) await this.client.send(this.name, { value });
    await this.settle();
    assert(this.topic !== undefined, 'a created topic is in the metadata');
    return this.topic.topicId;
  }

  /** The committed values of the case's topic; undefined if there is no such topic. */
  async values(): Promise<readonly string[] | undefined> {
    if (this.topic === undefined) return undefined;
    const values: string[] = [];
    for await (const { value } of this.client.read(this.name, { from: 'beginning', until: 'end' }))
      values.push(Buffer.from(value ?? []).toString());
    return values;
  }

  /** The offset that the case's group has committed. */
  async committed(): Promise<number | undefined> {
    return (await this.admin.groupOffsets(this.name))[0]?.offset;
  }

  /** Gives all brokers time to learn of the last change. */
  settle(): Promise<void> {
    return this.program.sleep(300);
  }

  async until(what: string, isDone: () => boolean | Promise<boolean>): Promise<void> {
    for (this.program.note(`waits until ${what}`); !(await isDone());) await this.program.sleep(50);
  }

  expect(invariant: string, what: string, actual: unknown, ...allowed: readonly unknown[]): void {
    if (allowed.some((one) => isDeepStrictEqual(actual, one))) return;
    const expected = allowed.map((one) => JSON.stringify(one) ?? 'undefined').join(' or ');
    throw new Violation(invariant, `${what} is ${JSON.stringify(actual)}, and not ${expected}`);
  }
}

/** The error codes anywhere in a response. */
export function errorsIn(part: unknown): readonly { readonly name: string; readonly retriable: boolean }[] {
  if (typeof part !== 'object' || part === null || ArrayBuffer.isView(part)) return [];
  return Object.entries(part).flatMap(([key, value]) => {
    if (!/^(e|partitionE|acknowledgeE)rrorCode$/.test(key)) return errorsIn(value);
    return value === 0 ? [] : [errorByCode(value) ?? { name: String(value), retriable: false }];
  });
}
