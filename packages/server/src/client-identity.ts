import { apis } from '@streambus/kafka';
import { assert, checkResult, formatAddress, is, type SocketAddress, type Timer } from '@streambus/runtime';
import type { Principal } from '@streambus/security';
import { silence } from './authentication/authentication-response.ts';
import type { AuthenticationRefusal, Session } from './authentication/authentication-steps.ts';
import { type AuthenticatingConnection, ConnectionAuthenticator } from './authentication/connection-authenticator.ts';
import type { LoginService } from './authentication/login-service.ts';
import { respondToOwnRemoval } from './authentication/own-removal.ts';
import { type SessionConnection, SessionRoutes } from './authentication/session-routes.ts';
import type { ConnectionOptions, SharedDependencies } from './connection-options.ts';
import { RequestError } from './errors.ts';
import { explainForeignProtocol } from './foreign-protocol.ts';
import { createPending } from './pending-request.ts';
import type { RequestPipeline, RequestRoutes } from './request-pipeline.ts';
import type { RequestRouter } from './request-router.ts';

const defaultMaxLoginFrameBytes = 64 * 1024;

/** How long a client that has revoked its own session can take to learn the result. */
const revocationGraceMs = 5000;

/** What a {@link ClientIdentity} needs from its connection. */
export interface IdentityOwner {
  /** Aborted when the connection is closed. */
  readonly signal: AbortSignal;
  readonly pipeline: RequestPipeline;
  remoteAddress(): SocketAddress;
  /** Handles bytes that arrived after the last request of the authentication. */
  receive(bytes: Uint8Array): void;
  /** Finishes the requests in progress, then closes. */
  drain(): void;
  /** Closes at once, because the session has ended. */
  expire(): void;
  /** Closes at once. @param explanation - more helpful than the message of the error */
  fail(thrown: unknown, explanation?: string): void;
}

/** Who the client of a connection is: its first authentication, the renewals of its session (KIP-368), and its revocation. */
export class ClientIdentity {
  readonly #options: ConnectionOptions;
  readonly #dependencies: SharedDependencies;
  readonly #owner: IdentityOwner;
  #principal: Principal;
  #routes: RequestRoutes | undefined;
  #authenticator: ConnectionAuthenticator | undefined;
  #stopWatching: (() => void) | undefined;
  #graceTimer: Timer | undefined;

  /** @param principal - applies until the client authenticates */
  constructor(
    principal: Principal,
    options: ConnectionOptions,
    dependencies: SharedDependencies,
    owner: IdentityOwner,
  ) {
    this.#principal = principal;
    this.#options = options;
    this.#dependencies = dependencies;
    this.#owner = owner;
  }

  get principal(): Principal {
    return this.#principal;
  }

  /** Where requests go. If the session has an end, these routes enforce it. */
  get routes(): RequestRoutes {
    assert(this.#routes !== undefined, 'a connection that is read was started');
    return this.#routes;
  }

  /** Receives the data until the client has authenticated. */
  get authenticator(): ConnectionAuthenticator | undefined {
    return this.#authenticator;
  }

  start(router: RequestRouter): void {
    this.#routes = router;
    if (this.#options.login !== undefined) this.#authenticator = this.#startAuthentication(this.#options.login, router);
  }

  /** The client speaks HTTP, where each request is authenticated. */
  cancelAuthentication(): void {
    this.#authenticator = undefined;
  }

  /** Call when the connection has closed. */
  close(): void {
    this.#stopWatching?.();
    this.#graceTimer?.cancel();
  }

  #startAuthentication(service: LoginService, router: RequestRouter): ConnectionAuthenticator {
    const { clock } = this.#dependencies;
    const { pipeline } = this.#owner;
    const maxFrameBytes = this.#options.maxLoginFrameBytes ?? defaultMaxLoginFrameBytes;
    const connection: AuthenticatingConnection = {
      remoteAddress: this.#owner.remoteAddress(),
      signal: this.#owner.signal,
      tellVersions: (frame, header) =>
        router.dispatch(frame, header, pipeline.createContext(header, createPending(undefined, 0, 0)), () => {}),
      send: ({ apiKey, bytes, startedMs }, response) => {
        const route = apiKey === undefined ? undefined : router.route(apiKey);
        pipeline.sendResponse(createPending(route, bytes, startedMs), response);
      },
      pause: () => pipeline.pause(),
      resume: () => pipeline.resume(),
      accept: (session, rest) => {
        this.#authenticator = undefined;
        this.#beginSession(session);
        if (session.endsMs !== undefined) this.#routes = this.#routesOf(session, service, router);
        pipeline.resume();
        if (rest.length > 0) this.#owner.receive(rest);
      },
      refuse: (refusal) => this.#refuseAuthentication(refusal),
      refuseRequest: (reason) => this.#refuseRequest(reason),
      fail: (thrown, firstBytes) => this.#owner.fail(thrown, firstBytes && explainForeignProtocol(firstBytes)),
    };
    return new ConnectionAuthenticator(connection, { service, clock, maxFrameBytes });
  }

  /** The client has to re-authenticate before the session ends. */
  #routesOf(session: Session, service: LoginService, router: RequestRouter): RequestRoutes {
    const connection: SessionConnection = {
      remoteAddress: this.#owner.remoteAddress(),
      signal: this.#owner.signal,
      prolong: (next) => this.#beginSession(next),
      refuse: (refusal) => this.#refuseAuthentication(refusal),
      refuseRequest: (reason) => this.#refuseRequest(reason),
      expire: () => this.#owner.expire(),
    };
    return new SessionRoutes(connection, session, router, { service, clock: this.#dependencies.clock });
  }

  #beginSession({ principal, mechanism }: Session): void {
    this.#principal = principal;
    const { logger, onLogin } = this.#dependencies;
    logger.debug(
      { client: formatAddress(this.#owner.remoteAddress()), user: principal.name, mechanism },
      'a client authenticated',
    );
    onLogin(mechanism, true);
    const { login } = this.#options;
    if (login?.onRevoked === undefined || this.#owner.signal.aborted) return;
    this.#stopWatching?.();
    const stop = login.onRevoked(principal, () => this.#revoke());
    this.#stopWatching = checkResult('login.onRevoked', stop, is.function);
  }

  /** No further request reaches a handler. Only a change of credentials, which may be the cause, gets its response. */
  #revoke(): void {
    const owner = this.#owner;
    if (!owner.pipeline.isHandling(apis.alterUserScramCredentials.key)) {
      owner.drain();
      owner.expire();
      return;
    }
    this.#graceTimer = this.#dependencies.clock.setTimer(revocationGraceMs, () => owner.expire());
    this.#routes = {
      route: () => undefined,
      dispatch: (frame, header) => {
        const response = respondToOwnRemoval(this.#principal.name, frame, header);
        if (response === undefined) owner.drain();
        return response ?? silence;
      },
    };
  }

  #refuseAuthentication({ reason, user, mechanism }: AuthenticationRefusal): void {
    const { logger, onLogin, onRefused } = this.#dependencies;
    logger.warn(
      { client: formatAddress(this.#owner.remoteAddress()), user, mechanism },
      `authentication failed: ${reason}`,
    );
    onLogin(mechanism, false);
    onRefused('login');
    this.#owner.drain();
  }

  #refuseRequest(reason: string): void {
    this.#owner.fail(new RequestError('REQUEST_BEFORE_LOGIN', reason));
  }
}
