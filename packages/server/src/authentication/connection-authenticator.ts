import { apis, decodeRequestHeader, type RequestHeader } from '@streambus/kafka';
import { type Clock, delay, reportIfProgrammingError } from '@streambus/runtime';
import type { AuthenticationResponse } from './authentication-response.ts';
import {
  type AuthenticationRefusal,
  type AuthenticationStep,
  AuthenticationSteps,
  reasonToRefuse,
  type Session,
} from './authentication-steps.ts';
import type { LoginClient, LoginService } from './login-service.ts';
import { ReceivedBytes } from './received-bytes.ts';

/** A request that a client sent before it authenticated, for the metrics. */
export interface AuthenticationRequest {
  /** Undefined for a message without a header. */
  readonly apiKey: number | undefined;
  readonly bytes: number;
  readonly startedMs: number;
}

/** The connection on which a client authenticates. */
export interface AuthenticatingConnection extends LoginClient {
  /** Calls the handler of ApiVersions. */
  tellVersions(frame: Uint8Array, header: RequestHeader): AuthenticationResponse | Promise<AuthenticationResponse>;
  send(request: AuthenticationRequest, response: AuthenticationResponse): void;
  /** Stops reading until {@link resume}. */
  pause(): void;
  resume(): void;
  /** The client has authenticated. @param rest - bytes that it sent after the SASL exchange */
  accept(session: Session, rest: Uint8Array): void;
  /** Authentication has failed. Closes the connection once the response is sent. */
  refuse(refusal: AuthenticationRefusal): void;
  /** The client sent a request that it may not send yet: closes the connection. */
  refuseRequest(reason: string): void;
  /** Closes the connection after malformed data. `firstBytes` is set if the client has not sent any request yet. */
  fail(thrown: unknown, firstBytes: Uint8Array | undefined): void;
}

export interface AuthenticatorDependencies {
  readonly service: LoginService;
  readonly clock: Clock;
  readonly maxFrameBytes: number;
}

/**
 * The part of a connection before its client has authenticated: ApiVersions at most once, SaslHandshake, and the
 * messages of the mechanism. They come as SaslAuthenticate requests, or without any header if the handshake had
 * version 0.
 *
 * Requests are read one at a time, so that a client cannot queue work for the server.
 */
export class ConnectionAuthenticator {
  readonly #connection: AuthenticatingConnection;
  readonly #dependencies: AuthenticatorDependencies;
  readonly #steps: AuthenticationSteps;
  readonly #received: ReceivedBytes;
  #isRunning = false;
  #isDone = false;
  #knowsVersions = false;
  #request: AuthenticationRequest | undefined;

  constructor(connection: AuthenticatingConnection, dependencies: AuthenticatorDependencies) {
    this.#connection = connection;
    this.#dependencies = dependencies;
    this.#steps = new AuthenticationSteps(connection, dependencies.service, dependencies.clock);
    this.#received = new ReceivedBytes(dependencies.maxFrameBytes);
  }

  /** Bytes of the request that is being received. */
  get bufferedBytes(): number {
    return this.#received.capacityBytes;
  }

  /** Whether the server is preparing a response. False while it delays the response to a failed authentication. */
  get isResponding(): boolean {
    return this.#isRunning && !this.#isDone;
  }

  /** Handles received bytes. The chunk may be overwritten after the call. */
  receive(chunk: Uint8Array): void {
    this.#received.add(chunk);
    if (!this.#isRunning) void this.#run();
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    try {
      for (;;) {
        const frame = this.#received.takeFrame();
        if (frame === undefined) break;
        this.#connection.pause();
        const step = await this.#handle(frame);
        if (this.#connection.signal.aborted) return;
        await this.#take(step);
        if (this.#isDone) return;
        this.#connection.resume();
      }
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      if (this.#connection.signal.aborted) return;
      this.#connection.fail(thrown, this.#request === undefined ? this.#received.takeAll() : undefined);
    } finally {
      this.#isRunning = false;
    }
  }

  #handle(frame: Uint8Array): AuthenticationStep | Promise<AuthenticationStep> {
    const startedMs = this.#dependencies.clock.monotonicMs();
    if (this.#steps.expectsMessage) {
      this.#request = { apiKey: undefined, bytes: frame.length, startedMs };
      return this.#steps.takeMessage(frame);
    }
    const header = decodeRequestHeader(frame);
    const { apiKey } = header;
    this.#request = { apiKey, bytes: frame.length, startedMs };
    if (this.#steps.hasBegun) return this.#steps.authenticate(frame, header);
    if (apiKey === apis.saslHandshake.key) return this.#steps.shakeHands(frame, header);
    if (apiKey === apis.apiVersions.key && !this.#knowsVersions) return this.#respondToApiVersions(frame, header);
    return { kind: 'closed', reason: reasonToRefuse(apiKey) };
  }

  /** A client whose ApiVersions request has an unsupported version may retry. */
  async #respondToApiVersions(frame: Uint8Array, header: RequestHeader): Promise<AuthenticationStep> {
    const response = await this.#connection.tellVersions(frame, header);
    this.#knowsVersions = response.errorCode === 0;
    return { kind: 'continue', response };
  }

  async #take(step: AuthenticationStep): Promise<void> {
    this.#isDone = step.kind !== 'continue';
    if (step.kind === 'closed') {
      this.#connection.refuseRequest(step.reason);
      return;
    }
    if (step.kind === 'refused') {
      const { clock, service } = this.#dependencies;
      await delay(clock, service.failureDelayMs);
      if (this.#connection.signal.aborted) return;
    }
    if (this.#request !== undefined) this.#connection.send(this.#request, step.response);
    if (step.kind === 'refused') this.#connection.refuse(step.refusal);
    if (step.kind === 'accepted') this.#connection.accept(step.session, this.#received.takeAll());
  }
}
