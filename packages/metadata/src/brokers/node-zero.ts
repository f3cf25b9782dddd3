/**
 * The id of the broker with `node.id=0` within the cluster, where 0 means no node. Clients, operators and logs see 0.
 *
 * It is an ordinary id, so older versions accept it.
 */
export const nodeZero = 2_147_480_000;

/** The id within the cluster for an id from a user or a client. */
export function idFromOutside(id: number): number {
  return id === 0 ? nodeZero : id;
}

/** The id that users and clients see for an id within the cluster. */
export function idForOutside(id: number): number {
  return id === nodeZero ? 0 : id;
}

const digits = String(nodeZero);
const wholeNumber = new RegExp(`(?<![\\w.-])${digits}(?![\\w.-])`, 'g');

/** Replaces the id within the cluster with 0 in a string. */
export function textForOutside(text: string): string {
  return text.includes(digits) ? text.replace(wholeNumber, '0') : text;
}
