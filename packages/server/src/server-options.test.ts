import { defineOptions, is, type OptionsReader } from '@streambus/runtime';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { defaultServerOptions, readServerOptions } from './server-options.ts';

it('takes undefined for the default', () => {
  expect(readServerOptions({ maxIdleMs: undefined } as never)).toEqual(readServerOptions(undefined));
  expect(readServerOptions(defaultServerOptions)).toEqual(readServerOptions({}));
});

// These tests are here because `runtime` does not depend on zod.
describe('defineOptions', () => {
  const read: OptionsReader<Record<string, unknown>, unknown> = defineOptions(
    'open',
    () =>
      z.object({
        name: z.string().check(z.minLength(1), z.maxLength(9)),
        count: z._default(z.int().check(z.gte(1), z.lte(5)), 2),
        storage: z.optional(z.union([z.literal('memory'), z.object({ directory: z.string() })])),
        peers: z.optional(z.array(z.strictObject({ id: z.int() }))),
        sasl: z.optional(
          z.discriminatedUnion('type', [
            z.object({ type: z.literal('plain'), password: z.string().check(z.minLength(8)) }),
            z.object({ type: z.literal('none') }),
          ]),
        ),
        ports: z.optional(z.looseObject({ clock: z.optional(z.custom(...is.clock)) })),
      }),
    (message) => new SyntaxError(message),
  );

  it.each([
    [{ name: undefined }, 'name of open is missing; it must be a string of 1 to 9 characters'],
    [{ count: Number.NaN }, 'count of open is NaN; it must be an integer from 1 to 5'],
    [{ count: 1.5 }, 'count of open is 1.5; it must be an integer from 1 to 5'],
    [{ count: -1 }, 'count of open is -1; it must be an integer from 1 to 5'],
    [{ storage: null }, 'storage of open is null; it must be "memory", or an object'],
    [{ storage: { directory: 7 } }, 'storage.directory of open is 7; it must be a string'],
    [{ peers: [{ id: '1' }] }, 'peers[0].id of open is "1"; it must be an integer'],
    [{ peers: [{ id: 1, x: 1 }] }, 'open has no option peers[0].x; its options are id'],
    [{ sasl: { type: 7 } }, 'sasl.type of open is 7; it must be one of "plain", "none"'],
    [
      { sasl: { type: 'plain', password: 'hunter2' } },
      'sasl.password of open is a string; it must be a string of at least 8 characters',
    ],
    [{ ports: { clock: {} } }, 'ports.clock of open is an object; it must be a Clock with monotonicMs, setTimer'],
  ])('refuses %j', (options, message) => {
    expect(() => read({ name: 'a', ...options })).toThrow(new SyntaxError(message));
  });

  it('warns of unknown keys, and in a loose object only of misspelled ones', () => {
    const logger = createRecordingLogger();
    const options = { name: 'a', cuont: 3, storage: { directory: 'd', sync: 1 }, ports: { disk: 1, clok: 1 } };
    expect(read(options, logger)).toMatchObject({ count: 2 });
    expect(logger.lines.map(({ message }) => message)).toEqual([
      'open has no option cuont, and ignores it; did you mean count?',
      'open has no option storage.sync, and ignores it; its options are directory',
      'open has no option ports.clok, and ignores it; did you mean ports.clock?',
    ]);
  });
});
