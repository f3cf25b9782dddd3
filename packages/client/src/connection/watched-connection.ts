/** Whether another broker has taken over the work that a request has brought to this address. */
export type IsMoved = (address: string) => boolean | Promise<boolean>;

/** A request without a response, or a caller that waits for a connection. */
export interface PendingCall {
  /** How long a healthy broker may hold it back. `rebalance`: until the other members of a group have joined. */
  readonly waitMs: number | 'rebalance';
  readonly isMoved: IsMoved | undefined;
}

/** A connection, or an attempt to open one. */
export interface WatchedConnection {
  readonly address: string;
  /** The oldest first. */
  readonly pending: readonly PendingCall[];
  /** How long it has waited without receiving a byte; 0 if it waits for nothing. */
  readonly silentMs: number;
  /** When it last received a byte, in monotonic milliseconds. */
  readonly receivedAtMs: number;
  readonly roundTripMs: number;
  /** Whether its pending requests are so large that a slow link would explain the silence. */
  readonly isUploading?: boolean;
  /** Closes it, and fails its calls with a retriable error that gives this reason. */
  abandon(reason: string): void;
}

export interface ConnectionWatcher {
  /** Called when a call begins to wait. */
  onCall(): void;
  /** Called when a broker was not reached, or may have been replaced. @returns text to append to the error message */
  onFailure(address: string): string;
}

/** Whether a response comes from a StreamBus broker that has lost its controller, and may have been replaced. */
export function isUnconfirmed(response: object): boolean {
  return 'isUnconfirmed' in response && response.isUnconfirmed === true;
}
