import { is, isJsonObject, type Rule } from '@streambus/runtime';
import type { RaftMember } from '../api/membership.ts';
import { maxNodeId } from '../driver/settings.ts';
import { addressRule } from '../peers/address-rules.ts';
import type { Admission } from '../storage/identity.ts';

/** A one-off request of the transport, which a node with an empty directory repeats to all its peers. */
export interface EnrollRequest {
  readonly type: 'enroll';
  readonly clusterId: string;
  readonly from: number;
  readonly to: number;
  readonly address: string;
  /** Random for each run of the sender, so that an admission reaches only one directory. */
  readonly run: string;
  /** In the previous round, the receiver responded, and no peer was connected to a node with the sender's id. */
  readonly isVacant: boolean;
}

export type EnrollResponse =
  /** The responder has never had an entry, and would found a cluster of these voters. */
  | { readonly type: 'new'; readonly voters: readonly number[] }
  /** The responder is connected to a node with the sender's id. */
  | { readonly type: 'occupied' }
  /** The responder follows this leader. */
  | ({ readonly type: 'redirect' } & Required<RaftMember>)
  | { readonly type: 'wait'; readonly reason: string }
  | ({ readonly type: 'admitted' } & Admission);

type Rules<Message extends { readonly type: string }> = {
  readonly [Each in Message as Each['type']]: Readonly<Record<Exclude<keyof Each, 'type'>, Rule>>;
};

export function encode(message: EnrollRequest | EnrollResponse): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(message));
}

export function decodeRequest(bytes: Uint8Array): EnrollRequest | undefined {
  const id = is.integer(1, maxNodeId);
  return decode<EnrollRequest>(bytes, {
    enroll: { clusterId: is.string, from: id, to: id, address: addressRule, run: is.string, isVacant: is.boolean },
  });
}

export function decodeResponse(bytes: Uint8Array): EnrollResponse {
  const response = decode<EnrollResponse>(bytes, {
    new: { voters: is.arrayOf(is.integer(1)) },
    occupied: {},
    redirect: { id: is.integer(1, maxNodeId), address: addressRule },
    wait: { reason: is.string },
    admitted: { index: is.integer(1), term: is.integer(1) },
  });
  return response ?? wait('its response is malformed');
}

export function wait(reason: string): EnrollResponse {
  return { type: 'wait', reason };
}

function decode<Message extends { readonly type: string }>(
  bytes: Uint8Array,
  rules: Rules<Message> & Readonly<Record<string, Readonly<Record<string, Rule>>>>,
): Message | undefined {
  let value: unknown;
  try {
    value = JSON.parse(new TextDecoder().decode(bytes));
  } catch {
    return undefined;
  }
  const field = (name: string): unknown => (isJsonObject(value) ? value[name] : undefined);
  const isValid = Object.entries<Readonly<Record<string, Rule>>>(rules).some(
    ([type, fields]) => type === field('type') && Object.entries(fields).every(([name, [test]]) => test(field(name))),
  );
  return isValid ? (value as Message) : undefined;
}
