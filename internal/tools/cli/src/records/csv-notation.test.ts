import { expect, it } from 'vitest';
import { type CsvOptions, createCsvReader } from './csv-notation.ts';

function readAll(text: string, options?: CsvOptions): readonly unknown[] {
  const { read, end } = createCsvReader(options);
  const records = text.split('\n').map((line) => read(Buffer.from(line)));
  end();
  return records.flatMap((record) => (record === undefined ? [] : JSON.parse(String(record.value))));
}

const rows = [
  { id: '0012', note: 'a, b' },
  { id: '202201180000000014', note: 'say "hi"\nbye' },
];

it.each([
  ['commas', 'id,note\n0012,"a, b"\n202201180000000014,"say ""hi""\nbye"'],
  ['semicolons, and blank lines', '\nid;note\n\n0012;a, b\n;\n202201180000000014;"say ""hi""\nbye"\n'],
  ['tabs, and columns without a name', 'id\tnote\t\t\n0012\ta, b\n202201180000000014\t"say ""hi""\nbye"\t\t'],
  ['bars', 'id|note\n0012|a, b\n202201180000000014|"say ""hi""\nbye"'],
  ['spaces after commas', 'id, note\n 0012, "a, b" \n202201180000000014 , "say ""hi""\nbye"'],
  ['a line for spreadsheets', 'sep=;\nid;note\n0012;a, b\n202201180000000014;"say ""hi""\nbye"'],
  ['that line in quotes', '"sep=;"\nid;note\n0012;a, b\n202201180000000014;"say ""hi""\nbye"'],
  ['an empty row above the header', ';\nid;note\n0012;a, b\n202201180000000014;"say ""hi""\nbye"'],
  ['a second CR', 'id;note\r\n0012;a, b\r\n202201180000000014;"say ""hi""\nbye"\r\r\n'],
])('reads rows with %s', (_, text) => expect(readAll(text)).toEqual(rows));

it.each([
  ['id,id\n1,2', 'has the column "id" twice'],
  ['id,n\n1,2,3', 'has "3" in column 3, which has no name in the header; quote cells'],
  ['"","name"\n"1","Ann"', 'has "1" in column 1, which has no name in the header; name or remove the column'],
  ['id\n"1" 2', 'has text after a quoted field: " 2"'],
  ['id\n"1\n2', 'ends within quotes'],
  ['i\0d\0\n\x001\0', 'is not UTF-8 text'],
  ['id,note\r1,"a\nb"', 'line ends'],
  ['id\n1\r2\r3\r', 'line ends'],
  ['id,note\n1,a\r2,b\r', 'line ends'],
  ['Name, first;Amount\nLee, Ann;1', 'has "," and ";"; name the separator with --separator'],
  ['Sales\nid;name\n1;a', 'the header has one column; skip a title above the header with --skip-lines'],
  ['tags\na|b', 'name another separator with --separator'],
  ['Sales, Q1\nname;price\ntea;2,5', '--skip-lines'],
  ['Sales,,\nid,name,city\n1,a,b', '--skip-lines'],
  ['id,name,city\n1,Ann,Rome\n2,Bo', "has 2 of the header's 3 cells"],
  ['id,note\n1,a\n(1 row)', '--pad-rows'],
  ['id,note\n1,a\nid,note\n2,b', 'repeats the header'],
  ['id,name,\n1,Ann,\n"name","id"\nBob,2', 'repeats the header'],
  ['id\n1\n\ufeffid\n2', 'begins another file'],
])('refuses %j', (text, message) => expect(() => readAll(text)).toThrow(message));

it.each<[string, CsvOptions, object]>([
  ['a, b;c\n1, 2;3', { separator: ';' }, { 'a, b': '1, 2', c: '3' }],
  ['sep=;\ntags\na|b;c', { separator: ',' }, { tags: 'a|b;c' }],
  ['a b\n1 "2 3"', { separator: ' ' }, { a: '1', b: '2 3' }],
  ['a,b\n1', { padRows: true }, { a: '1', b: '' }],
])('reads %j with %j', (text, options, row) => expect(readAll(text, options)).toEqual([row]));

it.each([
  [
    'id,note\n1,a\n,\n\n"",""',
    [
      { id: '1', note: 'a' },
      { id: '', note: '' },
    ],
  ],
  ['note\na\n\n""', [{ note: 'a' }, { note: '' }]],
])('sends the rows of %j that have a quoted cell, and counts the other empty one', (text, expected) => {
  expect(readAll(text)).toEqual(expected);
  const { read, skippedRows } = createCsvReader();
  for (const line of text.split('\n')) read(Buffer.from(line));
  expect(skippedRows()).toBe(1);
});

it('does not buffer the rest of the input after a stray quote', () => {
  const { read } = createCsvReader();
  for (const line of ['id', '"open']) read(Buffer.from(line));
  expect(() => read(Buffer.alloc(2 ** 26, 'x'))).toThrow('exceeds 67108864 bytes within quotes');
});

it('tells blank cells from empty strings', () => {
  const { read, lastRow } = createCsvReader({ padRows: true });
  for (const line of ['a,b,c,d', '1,,""']) read(Buffer.from(line));
  expect(lastRow()).toEqual({ separator: ',', blankColumns: ['b', 'd'] });
});

it('names the row of a stray quote in a large file', () => {
  const text = `id,note\n7,"open\n${'8,an ordinary row with an empty "" cell\n'.repeat(100_000)}`;
  expect(() => readAll(text)).toThrow('ends within quotes, in the row that begins with "7,');
});

it('reads cells of several lines, with quotes at their ends', () => {
  expect(readAll('a,b\n"1\n""\n\n""x","2\nx""\n"\n3,4')).toEqual([
    { a: '1\n"\n\n"x', b: '2\nx"\n' },
    { a: '3', b: '4' },
  ]);
});

it('refuses text in another encoding', () => {
  expect(() => createCsvReader().read(Buffer.from('größe', 'latin1'))).toThrow('save the file as "CSV UTF-8"');
});

it.each([
  ['sep=,\na;b,c\n1;2,3', { 'a;b': '1;2', c: '3' }],
  ['"a\nb";c\n1;2', { 'a\nb': '1', c: '2' }],
  ['id;"Price, net\n(EUR)";n\n1;2,5;3', { id: '1', 'Price, net\n(EUR)': '2,5', n: '3' }],
  ['Width (");Height (")\n1;2', { 'Width (")': '1', 'Height (")': '2' }],
  ['"a,";"b;"\n1;2', { 'a,': '1', 'b;': '2' }],
  ['#TYPE Selected.System.Diagnostics.Process\r\n"Name"\r\n"node"\r\n', { Name: 'node' }],
  ['#TYPE System.Management.ManagementObject#root\\cimv2\\Win32_BIOS\n"a","b"\n"1","2"', { a: '1', b: '2' }],
  ['#TYPE a,b\n1,2', { '#TYPE a': '1', b: '2' }],
  ['note\n"a\rb\nc\rd"', { note: 'a\rb\nc\rd' }],
  ['name\nname', { name: 'name' }],
  ['0,1\n1,0', { 0: '1', 1: '0' }],
  ['0,1\n0,1', { 0: '0', 1: '1' }],
  ['home,away,winner\nhome,away,home', { home: 'home', away: 'away', winner: 'home' }],
  ['home,away,winner\nhome,away,', { home: 'home', away: 'away', winner: '' }],
])('finds the columns of %j', (text, row) => expect(readAll(text)).toEqual([row]));

function readWithDoubts(text: string): { readonly rows: readonly unknown[]; readonly kinds: readonly string[] } {
  const kinds = new Set<string>();
  const { read } = createCsvReader({}, (kind) => kinds.add(kind));
  const records = text.split('\n').flatMap((line) => read(Buffer.from(line)) ?? []);
  return { rows: records.map(({ value }) => JSON.parse(String(value))), kinds: [...kinds] };
}

it.each([
  ['id,name,city\n1,Ann', [{ id: '1', name: 'Ann', city: '' }], 'SB_CSV_SHORT_ROW'],
  [',id,name\n,id', [{ id: 'id', name: '' }], 'SB_CSV_SHORT_ROW'],
  ['red,green,blue\nred', [{ red: 'red', green: '', blue: '' }], 'SB_CSV_SHORT_ROW'],
  ['name;price, EUR;count\ntea;2,5;3', [{ name: 'tea', 'price, EUR': '2,5', count: '3' }], 'SB_CSV_SEPARATOR'],
  ['a;b,c\n1,2', [{ 'a;b': '1', c: '2' }], 'SB_CSV_SEPARATOR'],
  ['a, b\t"c\nd"\te\n1\t2\t3', [{ 'a, b': '1', 'c\nd': '2', e: '3' }], 'SB_CSV_SEPARATOR'],
  ['tags\na|b\nc|d', [{ tags: 'a|b' }, { tags: 'c|d' }], 'SB_CSV_ONE_COLUMN'],
  ['sizes\n1;2\n3;4', [{ sizes: '1;2' }, { sizes: '3;4' }], 'SB_CSV_ONE_COLUMN'],
  ['id,note\n1,a\rb', [{ id: '1', note: 'a\rb' }], 'SB_MIXED_LINE_ENDS'],
])('reads %j with a doubt', (text, expected, kind) => {
  expect(readWithDoubts(text)).toEqual({ rows: expected, kinds: [kind] });
});

it.each([
  ['id\n1,2', 'has "2" in column 2'],
  ['id,note\r1,"a\nb"', 'line ends'],
  ['id\n1\r2\r3\r', 'line ends'],
  ['id,note\n1,a\r2,b\r', 'line ends'],
  ['Name, first;Amount\nLee, Ann;1', '--separator'],
  ['Amount (EUR, net, VAT)\tid\n1\t7', '--separator'],
  ['id,kind (a|b|c)\n1,a', '--separator'],
  ['Sales\nid;name\n1;a', '--skip-lines'],
  ['Sales, Q1\nname;price\ntea;2,5', '--skip-lines'],
  ['Sales\nExported by Ann\nid;name\n1;a', '--skip-lines'],
  ['Sales; Q1\nid,name\n1,a', '--skip-lines'],
  ['id,name,city\n1,Ann,Rome\nid,city\n2,Oslo', 'repeats the header'],
  ['id,note\n1,a\nid;note\n2;b', 'repeats the header'],
])('refuses %j even if doubts are accepted, because it would be misread', (text, message) => {
  expect(() => readWithDoubts(text)).toThrow(message);
});
