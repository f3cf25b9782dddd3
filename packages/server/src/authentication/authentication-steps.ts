import { apiByKey, apis, decodeRequest, errorCode, isServed, type RequestHeader } from '@streambus/kafka';
import type { Clock } from '@streambus/runtime';
import { checkResult, is } from '@streambus/runtime';
import type { Principal, SaslExchange, SaslStep } from '@streambus/security';
import { type AuthenticationResponse, respondWith, silence } from './authentication-response.ts';
import { errorResponse } from './error-response.ts';
import type { LoginClient, LoginService } from './login-service.ts';

const isExchange = is.withMethods('a SaslExchange', 'step');

/** Long enough to ask a server about its health. */
const staleSessionMs = 5000;

/** An authenticated client. */
export interface Session {
  readonly principal: Principal;
  readonly mechanism: string;
  /** The monotonic time at which the client must reauthenticate; undefined if it never has to. */
  readonly endsMs: number | undefined;
}

/** The result of one request during authentication. */
export type AuthenticationStep =
  /** The client has to send the next request. */
  | { readonly kind: 'continue'; readonly response: AuthenticationResponse }
  | { readonly kind: 'accepted'; readonly response: AuthenticationResponse; readonly session: Session }
  /** The connection is closed after the response is sent. */
  | { readonly kind: 'refused'; readonly response: AuthenticationResponse; readonly refusal: AuthenticationRefusal }
  /** The connection is closed without a response. */
  | { readonly kind: 'closed'; readonly reason: string };

/** A failed authentication, for the log and the metrics. */
export interface AuthenticationRefusal {
  readonly reason: string;
  readonly user: string | undefined;
  /** Undefined if the client has not chosen one that exists. */
  readonly mechanism: string | undefined;
}

/** The same for an unknown user and a wrong password, so that it does not reveal which users exist. */
const refusedMessage = 'Authentication failed: check the SASL mechanism, and the user and password or token';

/** Handles the requests of one authentication: SaslHandshake, then the messages of the mechanism. */
export class AuthenticationSteps {
  readonly #client: LoginClient;
  readonly #service: LoginService;
  readonly #clock: Clock;
  readonly #earlier: Session | undefined;
  #mechanism: string | undefined;
  #exchange: SaslExchange | undefined;
  #hasHeaders = true;

  /** @param earlier - the session being reauthenticated; the user and the mechanism must stay the same */
  constructor(client: LoginClient, service: LoginService, clock: Clock, earlier?: Session) {
    this.#client = client;
    this.#service = service;
    this.#clock = clock;
    this.#earlier = earlier;
  }

  /** Whether the next frame is a message without the header of a request, because the handshake had version 0. */
  get expectsMessage(): boolean {
    return !this.#hasHeaders;
  }

  /** Whether the handshake is over. */
  get hasBegun(): boolean {
    return this.#exchange !== undefined;
  }

  shakeHands(frame: Uint8Array, header: RequestHeader): AuthenticationStep {
    const { mechanism } = decodeRequest(apis.saslHandshake, header.apiVersion, frame, header.bodyStart);
    const { mechanisms } = this.#service;
    const isKnown = mechanisms.includes(mechanism);
    const code = errorCode(isKnown ? 'NONE' : 'UNSUPPORTED_SASL_MECHANISM');
    const response = respondWith(apis.saslHandshake, header, code, { errorCode: code, mechanisms });
    if (!isKnown) return this.#refused(response, `the mechanism ${JSON.stringify(mechanism)} is not enabled`);
    this.#mechanism = mechanism;
    this.#hasHeaders = header.apiVersion > 0;
    this.#exchange = checkResult('login.start', this.#service.start(mechanism, this.#client), isExchange);
    return { kind: 'continue', response };
  }

  /** Handles a message of the mechanism that came without a header. */
  async takeMessage(message: Uint8Array): Promise<AuthenticationStep> {
    const responseOf = (reply: Uint8Array): AuthenticationResponse => ({
      chunks: [lengthOf(reply), reply],
      errorCode: 0,
    });
    return this.#finish(await this.#exchange?.step(message), responseOf, silence);
  }

  /** Handles the request after SaslHandshake, which must be SaslAuthenticate. */
  async authenticate(frame: Uint8Array, header: RequestHeader): Promise<AuthenticationStep> {
    const { apiKey, apiVersion, bodyStart } = header;
    const api = apiByKey(apiKey);
    if (api === undefined || !isServed(api, apiVersion)) return { kind: 'closed', reason: reasonToRefuse(apiKey) };
    if (api !== apis.saslAuthenticate) {
      const code = errorCode('ILLEGAL_SASL_STATE');
      const response = errorResponse(api, decodeRequest(api, apiVersion, frame, bodyStart), code);
      return this.#refused(respondWith(api, header, code, response), reasonToRefuse(apiKey));
    }
    const { authBytes } = decodeRequest(apis.saslAuthenticate, apiVersion, frame, bodyStart);
    const failure = errorCode('SASL_AUTHENTICATION_FAILED');
    return this.#finish(
      await this.#exchange?.step(authBytes),
      (reply, sessionLifetimeMs) =>
        respondWith(apis.saslAuthenticate, header, 0, {
          errorCode: 0,
          errorMessage: '',
          authBytes: reply,
          sessionLifetimeMs,
        }),
      respondWith(apis.saslAuthenticate, header, failure, {
        errorCode: failure,
        errorMessage: refusedMessage,
        authBytes: new Uint8Array(),
      }),
    );
  }

  #finish(
    step: SaslStep | undefined,
    responseOf: (reply: Uint8Array, sessionLifetimeMs: number) => AuthenticationResponse,
    refusal: AuthenticationResponse,
  ): AuthenticationStep {
    if (step === undefined) return this.#refused(refusal, 'there was no handshake');
    if (step.outcome === 'refused') return this.#refused(this.#isStale() ? silence : refusal, step.reason, step.user);
    if (step.outcome === 'continue') return { kind: 'continue', response: responseOf(step.reply, 0) };
    const { principal, expiresMs } = step;
    const { principal: earlier = principal, mechanism = this.#mechanism } = this.#earlier ?? {};
    if (earlier.type !== principal.type || earlier.name !== principal.name || mechanism !== this.#mechanism) {
      return this.#refused(refusal, 'the session belongs to another user or mechanism', principal.name);
    }
    const lifetimeMs = this.#lifetimeMs(expiresMs);
    const endsMs = lifetimeMs === undefined ? undefined : this.#clock.monotonicMs() + lifetimeMs;
    return {
      kind: 'accepted',
      response: responseOf(step.reply, lifetimeMs ?? 0),
      session: { principal, mechanism: mechanism ?? '', endsMs },
    };
  }

  /** @param expiresMs - when the credentials expire */
  #lifetimeMs(expiresMs: number | undefined): number | undefined {
    const { maxSessionMs = 0 } = this.#service;
    const limits = [
      ...(maxSessionMs > 0 ? [maxSessionMs] : []),
      ...(this.#isStale() ? [staleSessionMs] : []),
      ...(expiresMs === undefined ? [] : [expiresMs - this.#clock.wallTimeMs()]),
    ];
    return limits.length === 0 ? undefined : Math.max(1, Math.floor(Math.min(...limits)));
  }

  #isStale(): boolean {
    return this.#service.isStale !== undefined && checkResult('login.isStale', this.#service.isStale(), is.boolean);
  }

  #refused(response: AuthenticationResponse, reason: string, user?: string): AuthenticationStep {
    return { kind: 'refused', response, refusal: { reason, user, mechanism: this.#mechanism } };
  }
}

/** Why a request cannot be handled before authentication. */
export function reasonToRefuse(apiKey: number): string {
  const name = apiByKey(apiKey)?.name ?? `API ${apiKey}`;
  return `${name} came before authentication: this listener needs security.protocol=SASL_PLAINTEXT or SASL_SSL in the client`;
}

function lengthOf(reply: Uint8Array): Uint8Array {
  const length = Buffer.alloc(4);
  length.writeInt32BE(reply.length);
  return length;
}
