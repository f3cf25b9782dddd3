import { ConfChangeTransition, ConfChangeType } from '@streambus/raft';
import { expect, it } from 'vitest';
import { decodeConfChangeV2, encodeConfChangeV2 } from '../src/index.ts';

const encode = (type: string) =>
  encodeConfChangeV2({ transition: 'auto', changes: [{ type, nodeId: 2 }], context: new Uint8Array() } as never);

it('encodes the name of a constant as that constant', () => {
  expect(decodeConfChangeV2(encode('removeNode'))).toMatchObject({
    transition: ConfChangeTransition.auto,
    changes: [{ type: ConfChangeType.removeNode }],
  });
});

it('refuses an unknown name', () => {
  expect(() => encode('remove')).toThrow('"remove" is not one of addNode, removeNode');
});
