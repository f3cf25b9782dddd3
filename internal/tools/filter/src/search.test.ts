import { firstSeed, isFull } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { adviseOnFilter, compileFilter, type Filterable, FilterError, requireUnderstood } from './index.ts';

const scale = isFull() ? 10 : 2;

function recordOf(json: string, key = 'k'): Filterable {
  const texts = [Buffer.from(key), Buffer.from(json)] as const;
  const place = { partition: 0, offset: 0, timeMs: 0, size: json.length };
  return { ...place, key: texts[0], value: texts[1], headers: () => [], texts: () => texts };
}

const finds = (expression: string, json: string, key?: string): boolean | undefined =>
  compileFilter(expression)?.(recordOf(json, key));

describe('a search', () => {
  const json = String.raw`{"message":"user not found","total":5,"paid":true,"name":"Jos\u00e9","item":"flat white",
    "path":"C:\\temp","lines":"a\nb","url":"a\/b","inner":"{\"city\":\"K\\u00f6ln\"}","run":"make && test","tags":[1,2]}`;

  it.each([
    'value.total > 1 && value.total < 9',
    'value.total>1&&value.total<9',
    'value.total>1&&value.item contains flat',
    '(value.total == 4)||(value.total == 5)',
    'value.total in (4,5)',
    'value.item in ("flat white", tea)',
    'value.total not in (1, 2)',
    'value.item not contains tea',
    'user not found',
    'not found',
    'partition == 0 and user not found',
    'value.message contains user not found',
    'value.item == flat white',
    'JOSÉ',
    'value contains José',
    'köln',
    'a/b',
    String.raw`"Jos\u00e9"`,
    String.raw`value.path == "C:\temp"`,
    String.raw`value.lines == "a\nb"`,
    'value.paid and not value.refunded',
    'value.total > .5',
    'value.tags.length == 2',
    'make && test',
    '&&',
    'key == tenant||7',
  ])('finds: %s', (expression) => expect(finds(expression, json, 'tenant||7')).toBe(true));

  it.each(['user and not found', 'not "found"', 'not (found)', 'value.total in (1, 2)', 'key != x tea', 'value.gone'])(
    'does not find: %s',
    (expression) => expect(finds(expression, json)).toBe(false),
  );

  it.each([
    'value.total in (4 5)',
    'value.total in ()',
    'value.total in (4, 5',
    'value.total > 1, value.total < 9',
    'value.tags[*] == 1',
    'value.tags[-1] == 2',
    'key =~ k',
    'size > 1kb',
  ])('refuses: %s', (expression) => expect(() => compileFilter(expression)).toThrow(FilterError));

  it.each([
    'value.total between 1 and 9',
    'value.total gt 1',
    'value.total in [4, 5]',
    'value.total > 1 & value.total < 9',
    'value.total > 1 xor value.paid == true',
    'value.total > 1 + 2',
    'value.total > 1 &&',
    'value.total:5',
    'value.item.includes("flat")',
    'contains(value.item, "flat")',
    'key is not null',
    'key like k%',
    'key starts with k',
  ])('advises on, and with strict refuses: %s', (expression) => {
    expect(adviseOnFilter(expression)).toContain('is not an operator');
    expect(() => compileFilter(expression, { strict: true })).toThrow(FilterError);
    expect(() => requireUnderstood(`not (${expression})`)).toThrow(FilterError);
  });

  it.each([
    "customer like 'test%'",
    "not (lower(value.customer) like 'test')",
    'not (customer like test%)',
    'not (total gt 5)',
    'not (age gt 30 days)',
    'not (zip like 30)',
    'not (zip like 30 or paid)',
    'not exists(value.id)',
    "not (status in ('paid','new'))",
    "status in ('paid', 'new')",
    'not (email is null)',
    'not (total between 1 and 100)',
    'not (key equals bob)',
    'not (key matches ^test)',
    'not (key~test)',
  ])('searches for, but does not understand: %s', (expression) => {
    expect(compileFilter(expression, { strict: true })).toBeDefined();
    expect(adviseOnFilter(expression)).toContain('is not an operator');
    expect(() => requireUnderstood(expression)).toThrow('is not an operator');
  });

  it.each([
    'value.paid != True',
    'not value.note == NULL',
    'value.note not in (a, undefined)',
    'value.status != “paid”',
    'value.status != `paid`',
    'value.total > 100;',
  ])('compares as text, but does not understand: %s', (expression) => {
    expect(compileFilter(expression, { strict: true })).toBeDefined();
    expect(adviseOnFilter(expression)).toContain('is compared as that text');
    expect(() => requireUnderstood(expression)).toThrow('is compared as that text');
  });

  it('does not understand a second value after or', () => {
    expect(adviseOnFilter('partition = 0 and offset = 0 or 1')).toContain('in (0, 1)');
    expect(() => requireUnderstood('offset = 0 or 1')).toThrow('in (0, 1)');
  });

  it.each([
    'offset = 0 or offset = 1',
    'value.code == 500 or "503"',
    '500 or 503',
    'value.paid == True',
    'value.paid != "True"',
    'value.text not contains NULL',
    'not (connection refused)',
    'not (timeout in checkout)',
    'not (value is too large)',
    'looks like spam',
    'not (looks like spam)',
    'looks like "spam mail"',
    'feels like 30 degrees',
    'not (feels like 30 degrees)',
    'not "key is null"',
    'value.text contains like',
    'coffee (value.paid or tea)',
  ])('understands: %s', (expression) => expect(() => requireUnderstood(expression)).not.toThrow());

  it.each([
    'key is null',
    'value.serializer config',
    'key not found',
    'value is too large',
    'time in ms',
    'missing key.',
    'started and not finished',
    'a | b',
  ])('takes as text: %s', (text) => expect(finds(text, JSON.stringify({ text }))).toBe(true));

  it('still excludes the word after "not", and says that it may be meant as text', () => {
    expect(['coffee', 'decaf coffee'].map((text) => finds('coffee not decaf', text))).toEqual([true, false]);
    expect(adviseOnFilter('key == a and user not found')).toContain('write "user not found" in quotes');
    for (const clear of ['', 'a and not b', '"user not found"', 'a not (b)', 'a not key == b'])
      expect(adviseOnFilter(clear)).toBeUndefined();
  });

  it('finds a number by the digits that it was written with', () => {
    const found = (text: string) => ['9.50', '9.55', '9.499'].map((price) => finds(text, `{"price":${price}}`));
    expect(found('value.price endsWith .50')).toEqual([true, false, false]);
    expect(found('value.price contains 9.50')).toEqual([true, false, false]);
  });

  it('prefers a nested field to a name with a dot, and joins no quoted names', () => {
    expect(finds('value.a.b == 1 and value."a.b" == 2', '{"a":{"b":1},"a.b":2}')).toBe(true);
    expect(finds('value."a".b == null and value.a[0] == null', '{"a.b":2,"a.0":3}')).toBe(true);
    expect(finds('value.a.b.c == 2', JSON.stringify({ a: 'x'.repeat(2 ** 20), 'a.b': { c: 2 } }))).toBe(true);
  });

  it.each([
    ['time > 20200101', 'which is 1970-01-01T05:36:40.101Z'],
    ['time < 4102444800', 'is read as Unix time in milliseconds'],
    ['key == 007', 'also matches 7; write "007"'],
    ['key in (1, 02)', 'also matches 2'],
    ['value.total > 1,000', '1,000 is not a number'],
    ['value.total <= 100€', '100€ is not a number'],
  ])('advises on %s', (expression, advice) => expect(adviseOnFilter(expression)).toContain(advice));

  it.each(['time > 1797794100000', 'time > 2026', 'key == "007"', 'key == 0', 'key > "1,0"', 'value.day > 2026-01-01'])(
    'has no advice on %s',
    (expression) => expect(adviseOnFilter(expression)).toBeUndefined(),
  );

  it('finds fields behind a byte order mark, and in JSON of several megabytes', () => {
    expect(finds('value.total == 5', `\ufeff${json}`)).toBe(true);
    const padding = '"}],:\\'.repeat(200_000);
    const large = JSON.stringify({ list: [{ padding, id: 1 }, { id: 2 }], 'a:b': { id: 3 }, padding });
    expect(finds('value.list[0].id == 1 value.list[1].id == 2 value."a:b".id == 3', large)).toBe(true);
    expect(finds("value.list[2] == null value.id == null value.padding startsWith '\"}]'", large)).toBe(true);
  });
});

describe.each([0, 1, 2].map((index) => firstSeed + index))('random searches (TEST_SEED=%i)', (seed) => {
  const random = createSeededRandom(seed);
  const pick = <Item>(items: readonly Item[]): Item => items[random.below(items.length)] as Item;
  const several = <Item>(create: () => Item): Item[] => Array.from({ length: pick([1, 2, 3, 4]) }, create);
  const names = ['José', 'tea', 'flat white', 'a "b"', 'x/y', '日本', '😀', 'not', 'a && b'];
  const totals = [-1, 0, 2.5, 7];
  /** Writes JSON as Python and PHP do by default. */
  const escaped = (value: unknown): string =>
    JSON.stringify(value)
      .replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
      .replaceAll('/', '\\/');

  interface Order {
    readonly name: string;
    readonly total: number;
  }
  /** An expression, and its meaning in plain JavaScript. */
  type Query = readonly [text: string, holds: (order: Order) => boolean];

  function createCondition(): Query {
    const [name, total, list] = [pick(names), pick(totals), several(() => pick(totals))];
    const [quoted, gap] = [JSON.stringify(name), pick(['', ' '])];
    return pick<Query>([
      [quoted.toUpperCase(), (order) => order.name.includes(name)],
      [`value contains ${quoted}`, (order) => order.name.includes(name)],
      [`value.name${gap}==${gap}${quoted}`, (order) => order.name === name],
      [`value.name not startsWith ${quoted}`, (order) => !order.name.startsWith(name)],
      [`value.total${gap}>${gap}${total}`, (order) => order.total > total],
      [`value.total <= ${total}`, (order) => order.total <= total],
      [`value.total != ${total}`, (order) => order.total !== total],
      [`value.total in${gap}(${list.join(`,${gap}`)})`, (order) => list.includes(order.total)],
      [`value.total NOT IN (${list.join(' , ')})`, (order) => !list.includes(order.total)],
    ]);
  }

  function createQuery(depth: number): Query {
    const createFactor = (): Query => {
      if (depth === 0 || pick([true, true, false])) return createCondition();
      const [text, holds] = createQuery(depth - 1);
      return pick<Query>([
        [`(${text})`, holds],
        [`not (${text})`, (order) => !holds(order)],
      ]);
    };
    const terms = several(() => several(createFactor));
    const texts = terms.map((factors) => factors.map(([text]) => text).join(pick([' and ', ' && ', ' AND ', ' '])));
    return [
      texts.join(pick([' or ', ' || '])),
      (order) => terms.some((factors) => factors.every(([, holds]) => holds(order))),
    ];
  }

  it('agree with a plain evaluator', () => {
    const outcomes = new Set<boolean>();
    for (let round = 0; round < 30 * scale; round++) {
      const [text, holds] = createQuery(pick([0, 1, 2]));
      for (const order of several(() => ({ name: pick(names), total: pick(totals) }))) {
        const json = pick([JSON.stringify, escaped])(order);
        expect(finds(text, json), `${text} on ${json}`).toBe(holds(order));
        outcomes.add(holds(order));
      }
    }
    expect(outcomes.size).toBe(2);
  });

  it('take the operand of a text operator as it is typed, whatever it looks like', () => {
    const pieces = ['0', '1', '01', '.50', '5', '1e3', '-0', 'null', 'true', 'x', '9007199254740993'];
    const methods = { contains: 'includes', startsWith: 'startsWith', endsWith: 'endsWith' } as const;
    for (let round = 0; round < 100 * scale; round++) {
      const [text, operand] = [several(() => pick(pieces)).join(''), `${pick(pieces)}${pick(['', '', ...pieces])}`];
      const [operator, method] = pick(Object.entries(methods));
      const expression = `${pick(['key', 'value.text'])} ${operator} ${operand}`;
      expect(finds(expression, JSON.stringify({ text }), text), `${expression} on ${text}`).toBe(text[method](operand));
    }
  });

  it('find a header or field by its path, whichever of the dots are part of a name', () => {
    for (let round = 0; round < 30 * scale; round++) {
      const names = several(() => several(() => pick(['app', '__dlq', 'x-id', 'é', '0'])).join('.'));
      const nest = ([name, ...inner]: readonly string[]): unknown => (name === undefined ? 7 : { [name]: nest(inner) });
      const [header = '', ...inner] = names;
      const content = Buffer.from(JSON.stringify(nest(inner)));
      // A header with the beginning of the name must not hide it.
      const headers = (name: string) =>
        name === header ? [content] : header.startsWith(name) ? [Buffer.from('x')] : [];
      const record = { ...recordOf(JSON.stringify(nest(names))), headers };
      const field = `${pick(['headers', 'value'])}.${names.join('.')}`;
      const results = ['== 7', '!= 7', '== 8', '== null'].map((test) => compileFilter(`${field} ${test}`)?.(record));
      expect(results, `${field} on ${names}`).toEqual([true, false, false, false]);
    }
  });

  it('find a sentence that a record contains, or refuse it', () => {
    const words = 'user not NOT found and or in is like key size && || & - José 日本 a/b 5 key.pem x:y'.split(' ');
    let found = 0;
    for (let round = 0; round < 2000; round++) {
      const sentence = several(() => pick(words)).join(' ');
      try {
        expect(finds(sentence, escaped({ message: `: ${sentence}.` })), sentence).toBe(true);
        found++;
      } catch (thrown) {
        if (!(thrown instanceof FilterError)) throw thrown;
      }
    }
    expect(found).toBeGreaterThan(1200);
  });
});
