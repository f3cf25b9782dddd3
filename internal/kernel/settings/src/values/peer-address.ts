import { idForOutside, idFromOutside } from '@streambus/metadata';
import type { SocketAddress } from '@streambus/runtime';
import { formatSocketAddress, parseSocketAddress } from './socket-address.ts';

/** A broker of the cluster and the address on which it accepts other brokers. */
export interface PeerAddress {
  readonly id: number;
  readonly address: SocketAddress;
}

/**
 * Parses `ID@HOST:PORT`, such as `2@broker-2.example:9093`.
 *
 * @returns undefined if the text has another format
 */
export function parsePeerAddress(text: string): PeerAddress | undefined {
  const match = /^(0|[1-9][0-9]{0,9})@(.+)$/.exec(text);
  const address = parseSocketAddress(match?.[2] ?? '');
  return match === null || address === undefined || address.port === 0
    ? undefined
    : { id: idFromOutside(Number(match[1])), address };
}

/** The inverse of {@link parsePeerAddress}. */
export function formatPeerAddress({ id, address }: PeerAddress): string {
  return `${idForOutside(id)}@${formatSocketAddress(address)}`;
}
