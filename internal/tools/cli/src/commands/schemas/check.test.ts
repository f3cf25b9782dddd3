import { dirname } from 'node:path';
import { PassThrough } from 'node:stream';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import type { CliContext } from '../../base/context.ts';
import { runProgram } from '../../program.ts';

const record = (...fields: unknown[]): string =>
  JSON.stringify({ type: 'record', name: 'Order', fields }, undefined, 2);
const id = { name: 'id', type: 'string', doc: 'Größe' };
const old = record(id);
const wider = record(id, { name: 'note', type: 'string', default: '' });
const breaking = record(id, { name: 'note', type: 'string' });

const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');

/** The files whose names begin with `@` are not arguments. */
async function check(files: Readonly<Record<string, string | Buffer>>, ...args: string[]) {
  const disk = createMemoryDisk();
  for (const [name, content] of Object.entries(files)) {
    await disk.makeDirectory(dirname(name.replace('@', '')));
    const file = await disk.open(name.replace('@', ''), 'create');
    await file.write([Buffer.from(content)], 0);
    await file.close();
  }
  const [stdout, stderr] = [new PassThrough({ encoding: 'utf8' }), new PassThrough({ encoding: 'utf8' })];
  const context = { disk, stdout, stderr, environment: {} } as unknown as CliContext;
  const code = await runProgram(
    ['schemas', 'check', ...Object.keys(files).filter((name) => !name.startsWith('@')), ...args],
    context,
  );
  return { code, stdout: String(stdout.read() ?? ''), stderr: String(stderr.read() ?? '') };
}

describe('streambus schemas check', () => {
  it('accepts a compatible change', async () => {
    expect(await check({ 'old.avsc': old, 'new.avsc': wider })).toEqual({
      code: 0,
      stdout: 'new.avsc is compatible: consumers that use it can read old records\n',
      stderr: '',
    });
  });

  const object = (properties: object) => ({ type: 'object', properties, required: Object.keys(properties) });
  const [card, text] = [object({ card: { type: 'string' } }), { type: 'string' }];
  const tagged = (kind: string) => object({ kind: { const: kind } });

  it.each([
    [false, { oneOf: [card] }, [card, { type: 'object', properties: { iban: text } }]],
    [false, { type: 'integer' }, [{ type: 'integer' }, { minimum: 2 }]],
    [true, { oneOf: [card] }, [card, text]],
    [true, { oneOf: [tagged('a')] }, [tagged('a'), { oneOf: [tagged('b'), tagged('c')] }]],
    [true, { oneOf: [card] }, [card, { ...object({ iban: text }), additionalProperties: false }]],
  ])('calls a new option compatible only with proof (%s): %j to %j', async (isProved, before, oneOf) => {
    const files = { 'old.json': JSON.stringify(before), 'new.json': JSON.stringify({ oneOf }) };
    const said = isProved ? /^new.json is compatible/ : /may fail to read .* fit several .*\n.* not proved compatible/;
    expect(await check(files)).toMatchObject({ code: 0, stdout: expect.stringMatching(said) });
    expect(await check(files, '--strict')).toMatchObject({ code: isProved ? 0 : 1 });
  });

  const message = (body: string): string => `syntax = "proto3"; message Transfer { ${body} }`;
  const field = (type: unknown): string => record({ name: 'at', type });
  const decimal = (precision: number, scale: number) => ({ type: 'bytes', logicalType: 'decimal', precision, scale });
  const time = (unit: string) => ({ type: 'long', logicalType: `timestamp-${unit}` });
  const date = { type: 'int', logicalType: 'date' };

  it.each([
    [
      'Transfer.from: the field has the number 2 in the new schema and 1 in the old schema',
      message('string from = 1; string to = 2;'),
      message('string id = 1; string from = 2; string to = 3;'),
    ],
    [
      'Transfer.state: PAID has the number 2',
      message('enum State { NEW = 0; PAID = 1; } State state = 1;'),
      message('enum State { NEW = 0; HELD = 1; PAID = 2; } State state = 1;'),
    ],
    ['at: the new schema has a decimal with precision 9 and scale 3', field(decimal(9, 2)), field(decimal(9, 3))],
    ['at: the new schema has timestamp-micros', field(time('millis')), field(['null', 'double', time('micros')])],
    [undefined, message('string from = 1;'), message('string sender = 1; string to = 2;')],
    [undefined, message('int32 n = 1;'), message('int32 old_n = 1; string n = 2;')],
    [undefined, message('int32 n_v1 = 1; string n = 2;'), message('int32 n = 1;')],
    ['Transfer.id: the field has the number 2', message('int32 id = 1;'), message('int32 user_id = 1; int32 id = 2;')],
    [undefined, field(decimal(9, 2)), field(decimal(12, 2))],
    [undefined, field(date), field([time('millis'), date])],
  ])('fails with --strict if values change their meaning: %s', async (doubt, before, after) => {
    const extension = before.startsWith('{') ? 'avsc' : 'proto';
    const files = { [`old.${extension}`]: before, [`new.${extension}`]: after };
    const said = doubt === undefined ? 'is compatible' : `may misread records of old.${extension}: ${doubt}`;
    expect(await check(files)).toMatchObject({ code: 0, stdout: expect.stringContaining(said) });
    const { code, stdout } = await check(files, '--strict', '--json');
    expect(code).toBe(doubt === undefined ? 0 : 1);
    expect(JSON.parse(stdout)).toMatchObject({ compatible: true, outcome: doubt ? 'unproved' : 'compatible' });
  });

  it('compares the schemas within requests of a registry', async () => {
    const wrap = (schema: string): string => JSON.stringify({ schema });
    expect(await check({ 'a.json': wrap(old), 'b.json': wrap(wider) })).toMatchObject({ code: 0 });
    expect(await check({ 'a.json': wrap(old), 'b.json': wrap(breaking) })).toMatchObject({ code: 1 });
  });

  it('names what breaks which consumers', async () => {
    const { code, stdout, stderr } = await check({ 'old.avsc': old, 'new.avsc': breaking });
    expect([code, stderr]).toEqual([1, 'streambus: new.avsc is not compatible with old.avsc\n']);
    expect(stdout).toMatch(
      /^new consumers cannot read records of old\.avsc: note: the old schema does not have the field/,
    );
  });

  it('compares with all old versions, in the direction of the level', async () => {
    const versions = { 'v1.avsc': breaking, 'v2.avsc': wider, 'v3.avsc': old };
    expect((await check(versions)).code).toBe(0);
    const { code, stdout } = await check(versions, '--level', 'full', '--json');
    expect(code).toBe(1);
    expect(JSON.parse(stdout)).toMatchObject({
      compatible: false,
      level: 'full',
      problems: [{ file: 'v1.avsc', direction: 'FORWARD', path: 'note', code: 'READER_FIELD_MISSING_DEFAULT_VALUE' }],
    });
  });

  it.each([
    ['UTF-16', utf16],
    ['a byte-order mark', (text: string) => `\ufeff${text}`],
    ['lines of Windows', (text: string) => text.replaceAll('\n', '\r\n')],
    ['lines that end in CR', (text: string) => text.replaceAll('\n', '\r')],
  ])('reads files with %s', async (_, save) => {
    const proto = 'syntax = "proto3";\n// Größe\nmessage Order {\n  string id = 1;\n}\n';
    expect((await check({ 'old.avsc': save(old), 'new.json': save(wider) })).code).toBe(0);
    expect((await check({ 'old.proto': save(proto), 'new.proto': proto })).code).toBe(0);
    expect((await check({ 'old.proto': save(proto), 'new.proto': proto.replace('string', 'bool') })).code).toBe(1);
  });

  it('uses references', async () => {
    const place = 'syntax = "proto3"; package acme; message Place { string city = 1; }';
    const order = 'syntax = "proto3"; import "acme/place.proto"; message Order { acme.Place to = 1; }';
    const files = { 'old.proto': order, 'new.proto': order, '@place.proto': place };
    expect((await check(files, '--reference', 'acme/place.proto=place.proto')).code).toBe(0);
    expect((await check(files)).stderr).toContain('the import "acme/place.proto" needs a reference with this name');
  });

  const proto = (rest: string): string => `syntax = "proto3"; ${rest}`;
  const importing = proto('import "money.proto"; message Order { Money total = 1; }');
  const money = (type: string): string => proto(`message Money { ${type} cents = 1; }`);

  it.each<[string, string, string, (isOld: boolean) => string]>([
    ['order.proto', importing, 'money.proto', (isOld) => money(isOld ? 'int64' : 'string')],
    [
      'acme/v1/order.proto',
      proto('package acme.v1; /* import "gone.proto"; */ import "lib/money.proto"; message Order { Money total = 1; }'),
      'lib/money.proto',
      (isOld) => money(isOld ? 'int64' : 'string'),
    ],
    [
      'order.json',
      '{"properties":{"total":{"$ref":"./lib/money.json#/definitions/cents"}}}',
      'lib/money.json',
      (isOld) => `{"definitions":{"cents":{"type":"${isOld ? 'integer' : 'string'}"}}}`,
    ],
    [
      'order.avsc',
      '{"type":"record","name":"acme.Order","fields":[{"name":"total","type":["null","Money"]}]}',
      'Money.avsc',
      (isOld) =>
        `{"type":"record","name":"acme.Money","fields":[{"name":"cents","type":"${isOld ? 'long' : 'string'}"}]}`,
    ],
  ])('sees a change in a file that %s imports', async (name, text, imported, textOf) => {
    const versions = { [`old/${name}`]: text, [`new/${name}`]: text, [`@old/${imported}`]: textOf(true) };
    expect(await check({ ...versions, [`@new/${imported}`]: textOf(true) })).toMatchObject({ code: 0, stderr: '' });
    expect((await check({ ...versions, [`@new/${imported}`]: textOf(false) })).code).toBe(1);
  });

  it('takes the imports of each side from its option, and warns if both find the same file', async () => {
    const files = {
      'a.proto': importing,
      'b.proto': importing,
      '@money.proto': money('string'),
      '@v1': money('int64'),
    };
    expect(await check(files)).toMatchObject({ code: 0, stderr: expect.stringContaining('--old-reference') });
    expect((await check(files, '--old-reference', 'money.proto=v1')).code).toBe(1);
    expect((await check(files, '--reference', 'money.proto=v1')).code).toBe(1);
    const twice = await check(files, '--reference', 'money.proto=v1', '--reference', 'money.proto=money.proto');
    expect(twice).toMatchObject({ code: 2, stderr: expect.stringContaining('given twice') });
  });

  it.each<[string, Record<string, string>, string[], string]>([
    ['an empty file', { 'a.proto': '\n', 'b.proto': money('int64') }, [], 'a.proto is empty'],
    [
      'a request whose schema is not a string',
      { a: '{"schema":{}}', b: '{"schema":{}}' },
      [],
      'b is not a schema: it has schema',
    ],
    ['a protocol', { 'a.json': '{"protocol":"P","types":[]}', b: '{}' }, ['--type', 'json'], 'a.json is not a schema'],
    ['one file', { 'a.avsc': old }, [], 'a.avsc has to be compared with something'],
    ['a missing file', { 'a.avsc': old }, ['b.avsc'], 'b.avsc cannot be read: it does not exist'],
    [
      'no schema',
      { 'a.avsc': old, 'b.avsc': '{"type": "recrd"}' },
      [],
      'b.avsc is not a valid AVRO schema: unknown type "recrd"',
    ],
    ['JSON with a comment', { 'a.json': '// Order\n{}', b: old }, [], 'a.json is not a valid JSON schema: not JSON'],
    ['an unclear format', { a: old, b: 'hello' }, [], 'the format of b is unclear; name it with --type'],
  ])('refuses %s as wrong usage', async (_, files, args, problem) => {
    const { code, stderr } = await check(files, ...args);
    expect(code).toBe(2);
    expect(stderr).toContain(`streambus: ${problem}`);
  });
});
