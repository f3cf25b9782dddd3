import { type Api, errorCodes, errorNameOf, type RequestInputOf, type ResponseOf } from '@streambus/kafka';
import type { SocketAddress } from '@streambus/runtime';
import type { ClusterLink, Target } from '../../cluster/cluster-link.ts';
import type { ClusterView } from '../../cluster/cluster-view.ts';
import type { BrokerConnection } from '../../connection/broker-connection.ts';
import type { ClientPorts } from '../../connection/ports.ts';
import type { IsMoved } from '../../connection/watched-connection.ts';
import { ShareError, toShareError } from './share-error.ts';

/** Adapts a {@link ClusterLink} for a share group worker, converting client errors to `ShareError`. */
export class ShareLink {
  readonly #cluster: ClusterLink;
  readonly #groupId: string;
  readonly #onContact: () => void;
  readonly #sessions = new Set<BrokerConnection>();
  #hasLoaded = false;

  /** @param onContact - called when a broker has responded to a request */
  constructor(cluster: ClusterLink, groupId: string, onContact: () => void) {
    this.#cluster = cluster;
    this.#groupId = groupId;
    this.#onContact = onContact;
  }

  get ports(): ClientPorts {
    return this.#cluster.ports;
  }

  get view(): ClusterView {
    return this.#cluster.view;
  }

  /** Calls any broker. @throws ShareError */
  call<A extends Api>(api: A, request: RequestInputOf<A>): Promise<ResponseOf<A>> {
    return this.#call('any', api, request);
  }

  /** Calls the coordinator of the group. @throws ShareError */
  callCoordinator<A extends Api>(api: A, request: RequestInputOf<A>): Promise<ResponseOf<A>> {
    return this.#call({ coordinator: 'group', key: this.#groupId }, api, request);
  }

  /** Makes the next call look up the coordinator again. */
  forgetCoordinator(): void {
    this.#cluster.forgetCoordinator('group', this.#groupId);
  }

  /** Opens a dedicated connection for one session, because its fetches wait. @throws ShareError */
  async open(address: SocketAddress, signal: AbortSignal, isMoved: IsMoved): Promise<BrokerConnection> {
    const connection = await this.#cluster.openConnection(address, signal, isMoved).catch((thrown) => {
      throw toShareError(thrown);
    });
    this.#sessions.add(connection);
    void connection.closed.then(() => this.#sessions.delete(connection));
    return connection;
  }

  /**
   * Loads the metadata of topics, which are created where the cluster allows it, but not again after a deletion.
   *
   * @throws ShareError `SHARE_TOPIC_MISSING` after an update with the topics that exist; `SHARE_ACCESS_DENIED`,
   * `SHARE_UNREACHABLE`
   */
  async load(topics: readonly string[]): Promise<void> {
    await this.#cluster.follow(topics, !this.#hasLoaded).catch((thrown) => {
      throw toShareError(thrown);
    });
    this.#hasLoaded = true;
    this.#onContact();
    const withError = (code: number): string => topics.filter((name) => this.view.errorOf(name) === code).join(', ');
    const denied = withError(errorCodes.TOPIC_AUTHORIZATION_FAILED);
    if (denied !== '') throw new ShareError('SHARE_ACCESS_DENIED', `the user may not read topic ${denied}`);
    const missing = withError(errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
    if (missing !== '') throw new ShareError('SHARE_TOPIC_MISSING', `there is no topic ${missing}`);
    const other = topics.find((name) => this.view.errorOf(name) !== 0);
    if (other === undefined) return;
    const reason = errorNameOf(this.view.errorOf(other));
    throw new ShareError('SHARE_TOPIC_MISSING', `the topic ${other} cannot be read yet: ${reason}`);
  }

  /** Closes the connections of sessions, which fails their requests. */
  async closeSessions(): Promise<void> {
    const open = [...this.#sessions];
    for (const connection of open) connection.close();
    await Promise.all(open.map(({ closed }) => closed));
  }

  async #call<A extends Api>(target: Target, api: A, request: RequestInputOf<A>): Promise<ResponseOf<A>> {
    try {
      const response = await this.#cluster.call(target, api, request);
      this.#onContact();
      return response;
    } catch (thrown) {
      throw toShareError(thrown);
    }
  }
}
