import { expect, it } from 'vitest';
import { createCsvReader } from './csv-notation.ts';

function readAll(text: string, warn?: (text: string) => void): readonly unknown[] {
  const { read, end } = createCsvReader(warn);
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
  ['a second CR, and a final Ctrl-Z', 'id;note\r\n0012;a, b\r\n202201180000000014;"say ""hi""\nbye"\r\n\x1a'],
])('reads rows with %s', (_, text) => expect(readAll(text)).toEqual(rows));

it.each([
  ['id,id\n1,2', 'has the column "id" twice'],
  ['id\n1,2', 'has "2" in column 2, which has no name in the header; remove any title'],
  ['"","name"\n"1","Ann"', 'has "1" in column 1, which has no name in the header; name or remove the column'],
  ['id\n"1" 2', 'has text after a quoted field: " 2"'],
  ['id\n"1\n2', 'ends within quotes'],
  ['i\0d\0\n\x001\0', 'is not UTF-8 text'],
  ['id,note\r1,"a\nb"', 'line ends'],
  ['id\n1\r2\r3\r', 'line ends'],
  ['id,note\n1,a\r2,b\r', 'line ends'],
  ['Name, first;Amount\nLee, Ann;1', 'put the line sep=; or sep=, above'],
  ['Amount (EUR, net, VAT)\tid\n1\t7', 'fits the separator "\\t"'],
  ['Name, first|id\nLee, Ann|1', 'fits the separator "|"'],
  ['id,kind (a|b|c)\n1,a', 'put the line sep=, or sep=| above'],
  ['Sales\nid;name\n1;a', 'a table with the separator ";" below a title'],
  ['Sales, Q1\nname;price\ntea;2,5', 'a table with the separator ";" below a title'],
  ['Sales\n\nname\tday\ntea\t2026-03-14', 'put the line sep=, above "Sales"'],
  ['Sales\nExported by Ann\nid;name\n1;a', 'below a title'],
  ['Sales; Q1\nid,name\n1,a', 'a table with the separator "," below a title'],
  ['id,note\n1,a\nid,note\n2,b', 'repeats the header'],
  ['id,note\n1,a\n"id","note"\n"2","b"', 'repeats the header'],
  ['id,note\n1,a\nnote,id\nb,2', 'repeats the header'],
  ['id,name,city\n1,Ann,Rome\nid,city\n2,Oslo', 'repeats the header'],
  ['id,name,\n1,Ann,\nname,id\nBob,2', 'repeats the header'],
  ['id,note\n1,a\nid,note,\n2,b,', 'repeats the header'],
  ['id,note\n1,a\nid;note\n2;b', 'repeats the header'],
  ['id;note\n1;a\nid\tnote\n2\tb', 'repeats the header'],
  ['id\n1\n\ufeffid\n2', 'begins another file'],
])('refuses %j', (text, message) => expect(() => readAll(text)).toThrow(message));

it.each([
  ['tags\na|b\nc|d', 1],
  ['sizes\n1;2\n3;4', 1],
  ['sep=,\ntags\na|b\nc|1', 0],
  ['tags\na|b\nc|d|1', 0],
  ['id,tags,note\nx,a|b|c\ny,d|1|f', 0],
  ['name\nAnn\n7', 0],
  ['Sales, Europe, Q1\nid,n\n1,2', 1],
  ['id,n,\nx,y\n1,2', 0],
  ['red,green,blue\nred,,blue\nred,green,', 0],
])('reads the lists in the cells of %j, with %i warnings of a title', (text, count) => {
  const warnings: string[] = [];
  expect(readAll(text, (warning) => warnings.push(warning))).toHaveLength(2);
  expect(warnings).toHaveLength(count);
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
  ['a;b,c\n1,2', { 'a;b': '1', c: '2' }],
  ['sep=,\na;b,c\n1;2,3', { 'a;b': '1;2', c: '3' }],
  ['a, b;c;d\n1, 2;3;4', { 'a, b': '1, 2', c: '3', d: '4' }],
  ['"a\nb";c\n1;2', { 'a\nb': '1', c: '2' }],
  ['id;"Price, net\n(EUR)";n\n1;2,5;3', { id: '1', 'Price, net\n(EUR)': '2,5', n: '3' }],
  ['a, b\t"c\nd"\te\n1\t2\t3', { 'a, b': '1', 'c\nd': '2', e: '3' }],
  ['Width (");Height (")\n1;2', { 'Width (")': '1', 'Height (")': '2' }],
  ['"a,";"b;"\n1;2', { 'a,': '1', 'b;': '2' }],
  ['#TYPE Selected.System.Diagnostics.Process\r\n"Name"\r\n"node"\r\n', { Name: 'node' }],
  ['#TYPE System.Management.ManagementObject#root\\cimv2\\Win32_BIOS\n"a","b"\n"1","2"', { a: '1', b: '2' }],
  ['#TYPE a,b\n1,2', { '#TYPE a': '1', b: '2' }],
  ['id,note\n1,a\rb', { id: '1', note: 'a\rb' }],
  ['note\n"a\rb\nc\rd"', { note: 'a\rb\nc\rd' }],
  ['name\nname', { name: 'name' }],
  ['0,1\n1,0', { 0: '1', 1: '0' }],
  ['0,1\n0,1', { 0: '0', 1: '1' }],
  ['home,away,winner\nhome,away,home', { home: 'home', away: 'away', winner: 'home' }],
  ['home,away,winner\nhome,away,', { home: 'home', away: 'away', winner: '' }],
  [',id,name\n,id', { id: 'id', name: '' }],
])('finds the columns of %j', (text, row) => expect(readAll(text)).toEqual([row]));
