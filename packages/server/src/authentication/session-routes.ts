import { apis, type RequestHeader } from '@streambus/kafka';
import { type Clock, delay } from '@streambus/runtime';
import { type AuthenticationResponse, silence } from './authentication-response.ts';
import {
  type AuthenticationRefusal,
  type AuthenticationStep,
  AuthenticationSteps,
  type Session,
} from './authentication-steps.ts';
import type { LoginClient, LoginService } from './login-service.ts';

/** Routes the requests of a connection to their handlers. */
export interface Routes<Context, Route, Usage> {
  route(apiKey: number): Route | undefined;
  dispatch(
    frame: Uint8Array,
    header: RequestHeader,
    context: Context,
    onReading: (isReading: boolean) => void,
    usage?: Usage,
  ): AuthenticationResponse | Promise<AuthenticationResponse>;
}

/** A connection whose SASL session has an expiry time. */
export interface SessionConnection extends LoginClient {
  /** The client has reauthenticated. */
  prolong(session: Session): void;
  /** Closes the connection after a failed reauthentication. */
  refuse(refusal: AuthenticationRefusal): void;
  /** The client sent a request that it may not send now: closes the connection. */
  refuseRequest(reason: string): void;
  /** The client did not reauthenticate in time. Closes the connection. */
  expire(): void;
}

/** Like Apache Kafka, reject reauthentication on a connection sooner than this. */
const minIntervalMs = 1_000;

/**
 * Routes the requests of a connection whose SASL session expires (KIP-368). The client can reauthenticate on the same
 * connection. After expiry, its next request closes the connection. Sessions without an expiry do not use this class.
 */
export class SessionRoutes<Context extends { onSent(listener: () => void): void }, Route, Usage>
  implements Routes<Context, Route, Usage>
{
  readonly #connection: SessionConnection;
  readonly #routes: Routes<Context, Route, Usage>;
  readonly #service: LoginService;
  readonly #clock: Clock;
  #session: Session;
  /** The authentication in progress. */
  #steps: AuthenticationSteps | undefined;
  #begunMs = Number.NEGATIVE_INFINITY;

  constructor(
    connection: SessionConnection,
    session: Session,
    routes: Routes<Context, Route, Usage>,
    { service, clock }: { readonly service: LoginService; readonly clock: Clock },
  ) {
    this.#connection = connection;
    this.#session = session;
    this.#routes = routes;
    this.#service = service;
    this.#clock = clock;
  }

  route(apiKey: number): Route | undefined {
    return this.#routes.route(apiKey);
  }

  dispatch(
    frame: Uint8Array,
    header: RequestHeader,
    context: Context,
    onReading: (isReading: boolean) => void,
    usage?: Usage,
  ): AuthenticationResponse | Promise<AuthenticationResponse> {
    if (this.#steps !== undefined)
      return this.#steps.authenticate(frame, header).then((step) => this.#take(step, context));
    const nowMs = this.#clock.monotonicMs();
    if (header.apiKey === apis.saslHandshake.key && header.apiVersion > 0 && nowMs - this.#begunMs >= minIntervalMs) {
      this.#begunMs = nowMs;
      this.#steps = new AuthenticationSteps(this.#connection, this.#service, this.#clock, this.#session);
      return this.#take(this.#steps.shakeHands(frame, header), context);
    }
    if (nowMs <= (this.#session.endsMs ?? nowMs))
      return this.#routes.dispatch(frame, header, context, onReading, usage);
    this.#connection.expire();
    return silence;
  }

  #take(step: AuthenticationStep, context: Context): AuthenticationResponse | Promise<AuthenticationResponse> {
    switch (step.kind) {
      case 'continue':
        return step.response;
      case 'accepted':
        this.#steps = undefined;
        this.#session = step.session;
        this.#connection.prolong(step.session);
        return step.response;
      case 'refused':
        return delay(this.#clock, this.#service.failureDelayMs).then(() => {
          if (step.response === silence) this.#connection.refuse(step.refusal);
          else context.onSent(() => this.#connection.refuse(step.refusal));
          return step.response;
        });
      case 'closed':
        this.#connection.refuseRequest(step.reason);
        return silence;
    }
  }
}
