import { expect, it } from 'vitest';
import { parseSchema } from '../../src/index.ts';

it('declares a type for a message that is named like a property of Object', () => {
  const schema = parseSchema('PROTOBUF', 'syntax = "proto3"; message valueOf { int32 cents = 1; }');
  expect(schema.formatTypes()).toContain('cents');
});
