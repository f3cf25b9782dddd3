import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseConfigFile } from './json-file.ts';

describe('a configuration file', () => {
  it('has the values of JSON.parse, however it is formatted', async () => {
    const value = fc.oneof(
      fc.string(),
      fc.integer(),
      fc.double({ noNaN: true, noDefaultInfinity: true }),
      fc.boolean(),
    );
    const member = fc.oneof(value, fc.constant(null), fc.array(value), fc.dictionary(fc.string(), value));
    const indent = fc.constantFrom(undefined, 2, '\t');
    await fc.assert(
      fc.property(
        fc.dictionary(fc.string(), member),
        indent,
        fc.constantFrom('\n', '\r\n', '\n\n'),
        (object, by, end) => {
          const text = JSON.stringify(object, null, by);
          const parsed = parseConfigFile('f.json', `\uFEFF${end}${text.replaceAll('\n', end)}${end}`);
          expect(JSON.parse(JSON.stringify(parsed))).toEqual(JSON.parse(text));
        },
      ),
    );
  });

  it('can have comments and a comma at the end', () => {
    const text = '// first\n{\n  "node.id": 1, // the only one: "x"\n  "data.dir": "http://a//b",\n}\n// last';
    expect(parseConfigFile('f.json', text)).toEqual({ 'node.id': 1, 'data.dir': 'http://a//b' });
  });

  it.each([
    ['', 1, 'expected {, found the end of the file'],
    ['[]', 1, 'expected {, found ['],
    ['# broker\nnode.id=1\n', 1, 'this is a properties file'],
    ['{\n  "node.id": 1\n  "storage": "disk"\n}', 3, 'expected a comma or }, found "storage"'],
    ['{\r\n\r\n"node.id": 1,\r\n"storage": disk}', 4, 'expected a value, found disk; strings need double quotes'],
    ["{'node.id': 1}", 1, "expected a key in quotes, found '"],
    ['{"node.id" 1}', 1, 'expected : after "node.id", found 1'],
    ['{"node.id": 1', 1, 'expected a comma or }, found the end of the file'],
    ['{"node.id": "1\n"}', 1, 'expected a value, found "'],
    ['{"node.id": 1}\n\n}', 3, 'expected the end of the file, found }'],
    ['{\n"node.id": 1,\n"storage": "disk",\n"node.id": 2}', 4, 'node.id is set again; it is set in line 2 already'],
  ])('%j is refused with its line and the cause', (text, line, cause) => {
    expect(() => parseConfigFile('f.json', text)).toThrow(
      `the configuration file f.json is invalid in line ${line}: ${cause}`,
    );
  });
});
