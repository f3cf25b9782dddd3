import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { createRecordReader, type RecordOptions, readRecords } from './produce-input.ts';

async function read(name: string, text: string | Buffer, options: RecordOptions = {}, isFile = true) {
  const [values, warnings]: [string[], string[]] = [[], []];
  const chunks = Array.from(Buffer.from(text), (byte) => Buffer.of(byte));
  await readRecords(
    { name, isFile, read: () => Readable.from(chunks) },
    { ...options, encode: undefined },
    {
      onRecord: ({ value }) => void values.push(String(value)),
      warn: (warning) => warnings.push(warning),
      stop: new AbortController().signal,
    },
  );
  return { values, warnings };
}

const jobs = ['{"to":"Änn, [1]","id":9007199254740993}', '{"tags":[1,2]}'];
const indented = ['{\n  "to": "Änn, [1]",\n  "id": 9007199254740993\n}', '{\n  "tags": [\n    1,\n    2\n  ]\n}'];

it.each([
  ['JSON Lines with blank lines', '', `${jobs.join('\n \n')}\n\n`],
  ['a blank first line', 'a.jsonl', `\n${jobs.join('\r\n')}`],
  ['lines that end in CR', '', `${jobs.join('\r')}\r`],
  ['indented documents', '', indented.join('\n')],
  ['an indented array', '', `[\n${indented.join(',\n')}\n]\n`],
  ['an array with an element on each line', 'a.json', `[${jobs.join(',\n')}]`],
  ['such an array on stdin', '', `[${jobs.join(',\n')}]`],
  ['an array with leading commas', 'a.json', `[${jobs.join('\n,')}\n]`],
  ['a blank first line on stdin', '', `\n${indented.join('\n')}`],
  ['concatenated files with byte-order marks', '', `\ufeff${jobs.join('\n\ufeff')}`],
  ['concatenated documents with byte-order marks', 'a.json', `\ufeff${indented.join('\n\ufeff')}`],
])('reads %s', async (_name, file, text) => expect(await read(file, text)).toEqual({ values: jobs, warnings: [] }));

it.each<[string, string | Buffer, RecordOptions]>([
  ['cell.csv', 'a,b\r\n1,x\x1a', { csv: true }],
  ['quoted.csv', 'a,b\r\n1,"x"\x1a', { csv: true }],
  ['utf-16.csv', Buffer.from('\ufeffa,b\r\n1,x\x1a', 'utf16le'), { csv: true }],
  ['lines.jsonl', '{"a":"1","b":"x"}\r\n\x1a', {}],
  ['keyed.txt', '{"a":"1","b":"x"}\x1a', { keyField: 'a' }],
])('ignores the Ctrl-Z that ends %s', async (file, text, options) => {
  expect(await read(file, text, options)).toEqual({ values: ['{"a":"1","b":"x"}'], warnings: [] });
});

it('keeps a Ctrl-Z that may be data', async () => {
  const { values } = await read('a.csv', 'a,b\n1\x1a,"x\x1a"', { csv: true });
  expect(values).toEqual([JSON.stringify({ a: '1\x1a', b: 'x\x1a' })]);
  expect((await read('', 'x\x1a')).values).toEqual(['x\x1a']);
  expect((await read('a.json', 'x\x1a', { binary: true })).values).toEqual(['x\x1a']);
});

it('keeps the blank lines of a text, and a CR within a line', async () => {
  expect((await read('', '[INFO] a\rb\n\n{\n')).values).toEqual(['[INFO] a\rb', '', '{']);
  expect((await read('', '\n \na\n\ufeffb')).values).toEqual(['', ' ', 'a', '\ufeffb']);
  expect((await read('', '\n'.repeat(150))).values).toEqual(Array(150).fill(''));
});

it.each([
  ['{\n"a": 1,\n}', 'a.json, line 3 ends a document that is not JSON'],
  ['[\n1 2\n]', 'line 3 ends a document that is not JSON'],
  ['[\n{"a": 1}', 'line 2 ends within a JSON document'],
  ['// exported\n{\n"a": 1\n}', 'a.json, line 1 is not valid JSON'],
  ['{"a":1}\n{"a":2', 'a.json, line 2 is not valid JSON'],
])('rejects %j', (text, message) => expect(read('a.json', text)).rejects.toThrow(message));

it('joins the documents of a JSON file with --null', async () => {
  expect((await read('a.json', indented.join('\n'), { null: '-' })).values).toEqual(jobs);
});

it.each(['-', ''])('checks a JSON file whose tombstones are %j', async (marker) => {
  const text = `${marker}\n{}\n${marker}\n`;
  expect((await read('a.jsonl', text, { null: marker })).values).toEqual(['null', '{}', 'null']);
  await expect(read('a.jsonl', `${text}{"a":`, { null: marker })).rejects.toThrow('line 4 is not valid JSON');
});

it('reads CSV with lines that end in CR, and points to --csv', async () => {
  expect((await read('a.csv', 'id\r1\r', { csv: true })).values).toEqual(['{"id":"1"}']);
  expect((await read('a.csv', 'id\n1\n')).warnings).toEqual([expect.stringContaining('--csv')]);
});

it('keeps the line breaks within a CSV cell', async () => {
  const { values } = await read('a.csv', 'id,note\r\n1,"a\r\n\r\nb\nc"\r\n\r\n2,d\r\r\n', { csv: true });
  expect(values.map((value) => JSON.parse(value).note)).toEqual(['a\r\n\r\nb\nc', 'd']);
});

it('rejects compressed files and workbooks, unless their bytes are wanted', async () => {
  await expect(read('a.gz', gzipSync('one\n'))).rejects.toThrow('the file a.gz is compressed with gzip');
  await expect(read('a.xlsx', 'PK\x03\x04', { csv: true })).rejects.toThrow('save it as CSV');
  expect((await read('a.xlsx', 'PK\x03\x04', { binary: true })).values).toEqual(['PK\x03\x04']);
});

it.each([
  ['\xfd7zXZ\0\0\x04', 'xzcat'],
  ['BZh91AY&SY\x01', 'bzcat'],
  ['\x04"M\x18d@', 'lz4cat'],
  ["7z\xbc\xaf'\x1c", '7z archive'],
  ['PAR1\x15\x04\x15', 'Parquet'],
  ['Obj\x01\x04\x14avro.codec', 'Avro container'],
  ['ARROW1\0\0\xff\xff', 'Arrow'],
  ['\x89PNG\r\n\x1a\n', 'is an image'],
  ['\xff\xd8\xff\xe0', 'is an image'],
  ['SQLite format 3\0', 'SQLite'],
  ['\xff\xfe\0\0a\0\0\0\n\0\0\0', 'is not UTF-16LE text'],
])('rejects a file that begins with %j', (start, message) =>
  expect(read('data', Buffer.from(start, 'latin1'))).rejects.toThrow(message),
);

it.each(['BZh9', 'PAR1', 'Object', 'SQLite format 3', '{"a":1}'])('reads the line %s', async (line) =>
  expect(await read('', line)).toEqual({ values: [line], warnings: [] }),
);

it('reads a GeoJSON file as one document', async () =>
  expect((await read('a.geojson', '{"features":[{"id":1},\n{"id":2}]}')).values).toEqual([
    '{"features":[{"id":1},{"id":2}]}',
  ]));

it('warns if the only row of a CSV file is taken for its header', async () =>
  expect(await read('a.csv', 'Ann,Oslo\n', { csv: true })).toEqual({
    values: [],
    warnings: [expect.stringContaining('has no rows')],
  }));

it.each([
  ['a.json', '[]', {}, 'is sent as one record'],
  ['a.json', '[{"a":1},{"a":2}]', {}, 'is sent as one record'],
  ['a.csv', 'id,name\n,Ann', { csv: true, keyField: 'id' }, 'line 2 has an empty id'],
] as const)('warns of %s with %j', async (name, text, options, warning) =>
  expect((await read(name, text, options)).warnings).toEqual([expect.stringContaining(warning)]),
);

it('warns if lines that end in CR become one record', async () =>
  expect(await read('', 'a\rb\r\n')).toEqual({ values: ['a\rb'], warnings: [expect.stringContaining('has a CR')] }));

it('warns if the lines of a text may be one JSON document', async () => {
  const text = '{"items": [\n1]}';
  expect(await read('', text)).toEqual({ values: text.split('\n'), warnings: [expect.stringContaining('.json')] });
  expect(await read('a.json', text)).toEqual({ values: ['{"items":[1]}'], warnings: [] });
});

it('rejects a key field that another encoding would alter', async () => {
  const line = Buffer.from('{"id":7,"name":"Müller"}', 'latin1');
  await expect(read('', line, { keyField: 'name' })).rejects.toThrow('line 1 is not UTF-8 text');
  expect((await read('', line, { keyField: 'id' })).values).toHaveLength(1);
});

it('keeps the digits of a key that is an object', () => {
  const { read } = createRecordReader({ keyField: 'id' });
  expect(String(read(Buffer.from('{"id":{"n":9007199254740993}}'))?.key)).toBe('{"n":9007199254740993}');
});

it.each([
  ['value', { schema: 'names' }],
  ['key', { keySchema: 'names', keySeparator: ':' }],
])('rejects a %s that encoding with a schema would alter', (part, options) =>
  expect(read('', Buffer.from('"Müller":"Möller"', 'latin1'), options)).rejects.toThrow(
    `line 1 has a ${part} that is not UTF-8`,
  ),
);

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');
const littleEndian = utf16('\ufeffid,n\r\n');
const bigEndian = utf16('\ufeffid,n\r\n').swap16();

it.each([
  ['CRLF', [littleEndian, Buffer.from('2,bo\r\n')]],
  ['LF', [littleEndian, Buffer.from('2,bob\n')]],
  ['Latin-1', [littleEndian, Buffer.from('2,Zoé\n', 'latin1')]],
  ['a blank line', [littleEndian, Buffer.from('\r\n')]],
  ['lines of odd length', [littleEndian, Buffer.from('2,b\r\n3,c\r\n')]],
  ['UTF-16 after them', [littleEndian, Buffer.from('2,bob\n'), utf16('3,c\r\n')]],
  ['big-endian, CRLF', [bigEndian, Buffer.from('2,bo\r\n'), utf16('3,c\r\n').swap16()]],
  ['big-endian, LF', [bigEndian, Buffer.from('2,bob\n')]],
])('rejects single-byte lines in UTF-16: %s', async (_name, parts) => {
  for (const options of [{}, { csv: true as const }])
    await expect(read('a', Buffer.concat(parts), options)).rejects.toThrow('mixes UTF-16 with another encoding');
});

it.each(['ਪੰਜਾਬੀ', '上海ਪੰਜਾਬੀ', '😀ਅ', 'a ਅ', 'ગુજરાતી', 'ഊണ്', '在路上', '上海'])('reads %s in UTF-16', async (text) => {
  for (const bytes of [utf16(`\ufeff${text}\n${text}`), utf16(`\ufeff${text}\n${text}`).swap16()])
    expect((await read('', bytes)).values).toEqual([text, text]);
});

it('rejects UTF-16 rows in a UTF-8 table', async () => {
  const bytes = Buffer.concat([Buffer.from('id,n\r\n'), utf16('2,bo\r\n')]);
  await expect(read('a.csv', bytes, { csv: true })).rejects.toThrow('line 2 is not UTF-8 text');
});

it.each<[string, string, RecordOptions, number[]]>([
  ['rows.csv', 'a,b\n1,"x\n\ny"\n\n2,z\n', { csv: true }, [2, 6]],
  ['array.json', '[\n{\n"a":1\n}, {\n"a":2\n},\n{\n"a":3\n}\n]\n', {}, [2, 4, 7]],
])('gives each record of %s the line on which it begins', async (name, text, options, expected) => {
  const lines: number[] = [];
  await readRecords(
    { name, isFile: true, read: () => Readable.from([Buffer.from(text)]) },
    { ...options, encode: undefined },
    { onRecord: ({ line }) => void lines.push(line), stop: new AbortController().signal },
  );
  expect(lines).toEqual(expected);
});

it.each([
  ['"timestamp":1700000000123456789', 'has 1700000000123456789 as its timestamp'],
  ['"timestamp":-2', 'has -2 as its timestamp'],
  ['"headers":[{"key":{"base64":"/w=="},"value":"1"}]', 'has a header name that is not UTF-8'],
])('refuses %s, which the producer cannot send unchanged', async (field, message) => {
  await expect(read('a.jsonl', `{"value":"v",${field}}`, { fromJson: true })).rejects.toThrow(message);
});

it('skips lines, and counts them in the line of a short row', async () => {
  const [text, options] = ['Sales, "Q1\n\nid;n\n1;2\n', { csv: true, skipLines: 2 } as const];
  expect((await read('a.csv', text, options)).values).toEqual(['{"id":"1","n":"2"}']);
  await expect(read('a.csv', `${text}3`, { ...options, strict: true })).rejects.toThrow(
    "a.csv, line 5 has 1 of the header's 2 cells",
  );
});

it.each([
  ['{"a":{"b":7}}', '7'],
  ['{"a":{"b":7},"a.b":"own"}', 'own'],
])('takes the key a.b from %s', (line, key) => {
  expect(String(createRecordReader({ keyField: 'a.b' }).read(Buffer.from(line))?.key)).toBe(key);
});

it.each([
  ['Customer report\n', 'name;city\nAnn;Rome\nBo;Oslo\n'],
  ['Sales\r\n', 'item,price\r\ntea,2.5\r\nrice,1'],
  ['Sales,,\n,,\n', 'item,price,note\ntea,2,"a\nb"\n'],
  ['Sales, Q1\n', 'item;price\ntea;2,5\nrice;1\n'],
  ['Sales, Q1\n', 'item,price,count\ntea,2,5\nrice,1,3\n'],
  ['"Sales; all"\nExported by: Ann\n', '"id"|"city"\n"x"|"Rome"\n'],
  ['Kunden\n\n', 'Vorname\tStadt\nAnn\tRom\n'],
  ['Liste aller Kunden;\n;\n', 'Vorname;Stadt\nAnn;Rom\n'],
  ['# Exported: today\n# Source: shop\n', 'first;last\nAnn;Lee\n'],
  ['Customer report,\nAll regions,\n', 'id,city\n1,Rome\n2,Oslo\n'],
])('skips the CSV title %j above %j', async (title, table) => {
  const { values } = await read('a.csv', table, { csv: true });
  const warnings = [expect.stringContaining(`--skip-lines ${title.split('\n').length - 1}`)];
  for (const isFile of [true, false])
    expect(await read('a.csv', title + table, { csv: true }, isFile)).toEqual({ values, warnings });
  await expect(read('a.csv', title + table, { csv: true, strict: true })).rejects.toThrow('has a title');
});

it('does not send the footer of a table with a title', () =>
  expect(read('a.csv', 'Sales\nid,city\n1,Rome\n(1 row)\n', { csv: true })).rejects.toThrow('line 4 has 1 of'));

it('refuses a first line that may be a title or a header, unless an option decides', async () => {
  const text = 'Kunden\nVorname;Stadt\nAnn;Rom\n';
  await expect(read('a.csv', text, { csv: true })).rejects.toThrow(/--skip-lines 1 .* --separator ','/);
  expect((await read('a.csv', text, { csv: true, skipLines: 1 })).values).toEqual(['{"Vorname":"Ann","Stadt":"Rom"}']);
  expect((await read('a.csv', text, { csv: true, separator: ',' })).values).toHaveLength(2);
});

it.each([
  'Tags of article\nred|big\nblue|small\ngreen|tall',
  'Liste aller Kunden\nVorname;Stadt\nAnn;Rom',
  'Product tags\n\nred;big\nblue;small',
  'Sort keys\nname;asc\nprice;desc',
  'Customer report\nname;city',
  'Customer report\nname;city\nAnn\nBo\nCy;Rome',
  'address\nMain Street,Springfield\nElm Street,12',
  'tags\nred;blue\n1;2',
  'name,,\nAnn,Berlin,none\nBob,Paris,42',
  'product\nBlue shirt\nRed hat\nShoes, black\nSocks, 3',
  'product\nBlue shirt\nShoes,black\nSocks,3\nHats,4',
])('skips no row of %j, and names both options', async (text) => {
  for (const each of [text, text.replace(/^./, (letter) => letter.toUpperCase())])
    await expect(read('a.csv', each, { csv: true })).rejects.toThrow(/--skip-lines \d .* --separator '.'/);
});

it.each([
  'path\nusers;id\norders;total',
  'message\nlogin ok\nlogin failed;bad id',
  'Log message\nlogin ok\nlogin failed;bad id',
  'tags\nred;big\nblue;small',
  'tags\n\nred;big\nblue;small',
  'tags\na|b\nc|d',
  'Tags of products\na;b\nc;a',
  'tags\na;b\nc;d;e',
  'to\na@example.com;b@example.com\nc@example.com;d@example.com',
  'sizes\n1;2\n3;4',
  'id, tags\nx, a;b;c\ny, d;e;1',
  'note\n"a\nid,name\n1,b"\nc',
])('finds no title in %j', async (text) => expect((await read('a.csv', text, { csv: true })).values).toHaveLength(2));

it.each(['a,b\n1,2\n3', 'a,b\r1,2\r3', 'Sales\nid;b\n1;2\n3', Buffer.from('\ufeffa,b\r\n1,2\r\n3', 'utf16le')])(
  'refuses a last CSV row that looks cut off, unless --pad-rows allows it (%#)',
  async (text) => {
    await expect(read('a.csv', text, { csv: true })).rejects.toThrow('looks cut off');
    expect((await read('a.csv', text, { csv: true, padRows: true })).values).toHaveLength(2);
  },
);

it('sends a last CSV row that is complete, has a line end, or follows other short rows', async () => {
  for (const text of ['a,b\n1,2\n3,', 'a,b\n1,2\n3\n', 'a,b\n1\n3', 'a,b\n1\n3,4'])
    expect((await read('a.csv', text, { csv: true })).values).toHaveLength(2);
});

it.each([
  ['1,a,3', [expect.stringContaining('line 1 is read as the header')]],
  ['0,1,2', []],
  ['id,2025,2026', []],
])('warns if the CSV header %s looks like data', async (header, warnings) => {
  expect((await read('a.csv', `${header}\n7,b,4\n`, { csv: true })).warnings).toEqual(warnings);
});
