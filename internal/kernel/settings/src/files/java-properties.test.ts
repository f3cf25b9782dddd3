import { expect, it } from 'vitest';
import { parseProperties } from './java-properties.ts';

const parse = (text: string) => Object.fromEntries(parseProperties(text));

it('parses keys and values as java.util.Properties does', () => {
  const text = [
    '# a comment \\',
    '  ! another',
    'one=1',
    ' two : 2 ',
    'three   3 = 3',
    'four\\ words\\=x=a\\tb\\u00e9\\q',
    'empty',
    'last=first',
    'last=',
  ].join('\n');
  expect(parse(text)).toEqual({
    one: '1',
    two: '2 ',
    three: '3 = 3',
    'four words=x': 'a\tbéq',
    empty: '',
    last: '',
  });
});

it('joins continued lines, with every end of line', () => {
  const jaas =
    'sasl.jaas.config=Module required \\\r\n    username="a" \\\r\n    # no comment;\r\nnext=C:\\\\\r\nlast=1';
  expect(parse(jaas)).toEqual({
    'sasl.jaas.config': 'Module required username="a" # no comment;',
    next: 'C:\\',
    last: '1',
  });
  expect(parse('\\\n# a comment \\\na=1')).toEqual({ a: '1' });
  expect(parse('a=1\rb=2')).toEqual({ a: '1', b: '2' });
  expect(parse('a=1\\')).toEqual({ a: '1' });
});
