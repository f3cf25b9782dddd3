import { expect, it } from 'vitest';
import { PeerAddresses } from './peer-addresses.ts';

/** `a1 b2` is the address a:1 with the fallback b:2. */
function peerAt(list: string) {
  const [first = '', ...others] = list.split(' ');
  const addressOf = (word: string) => ({ host: word.slice(0, 1), port: Number(word.slice(1)) });
  return { id: 1, address: addressOf(first), ...(others.length > 0 && { fallbackAddresses: others.map(addressOf) }) };
}

const currentOf = ({ current }: PeerAddresses): string => `${current.host}${current.port}`;

it.each([
  ['a1', [false, false, false]],
  ['a1 a1', [false, false, false]],
  ['a1 a2 a1 a2 b1', ['a2', 'b1', 'a1']],
])('each address of %s has one turn per round', (list, expected) => {
  const addresses = new PeerAddresses(peerAt(list));
  expect(expected.map(() => addresses.advance() && currentOf(addresses))).toEqual(expected);
});

it.each([
  ['a1 b1 c1', 'b1', 'c1'],
  ['b1 c1', 'b1', 'c1'],
  ['a1 c1', 'a1', 'c1'],
  ['c1 b1', 'c1', 'b1'],
])('at the fallback of a1 b1, the new list %s continues with %s and %s', (list, first, second) => {
  const addresses = new PeerAddresses(peerAt('a1 b1'));
  addresses.advance();
  const before = addresses.current;
  addresses.replace(peerAt(list));
  expect([currentOf(addresses), addresses.current === before]).toEqual([first, first === 'b1']);
  addresses.advance();
  expect(currentOf(addresses)).toBe(second);
});
