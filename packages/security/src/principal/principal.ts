import { checkArgument, is, isJsonObject, type Rule } from '@streambus/runtime';

/** The identity of a client, which Kafka writes as `User:alice`. */
export interface Principal {
  /** `User`, unless an ACL names another type. */
  readonly type: string;
  readonly name: string;
  /** The delegation token that the client authenticated with. The principal is the token's owner. */
  readonly tokenId?: string | undefined;
}

/** The principal of unauthenticated clients. */
export const anonymous: Principal = { type: 'User', name: 'ANONYMOUS' };

/** Formats a principal as `User:alice`. */
export function formatPrincipal({ type, name }: Principal): string {
  return `${type}:${name}`;
}

/** Parses `User:alice`. The name may contain colons. Returns undefined if there is no type. */
export function parsePrincipal(text: string): Principal | undefined {
  checkArgument('text', text, is.string);
  const colon = text.indexOf(':');
  return colon < 1 ? undefined : { type: text.slice(0, colon), name: text.slice(colon + 1) };
}

export const isPrincipal: Rule = [
  (value) => isJsonObject(value) && typeof value['type'] === 'string' && typeof value['name'] === 'string',
  'a principal, { type, name }',
];
