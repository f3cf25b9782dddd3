import { describe, expect, it } from 'vitest';
import { differences, Names, shownResponse } from '../src/interactions/agreement.ts';
import { parseCommand } from '../src/interactions/command.ts';
import { evaluate, parseBlockList } from '../src/interactions/expectations.ts';
import { parseRelaxedJson } from '../src/interactions/json.ts';
import { parseRecording } from '../src/interactions/recording.ts';
import { batchesFromJson, batchesToJson } from '../src/interactions/records-json.ts';
import { hasKeptUp } from '../src/interactions/run-directory.ts';

const show = { names: [], any: new Set<string>(), sorted: [] };

describe('recordings', () => {
  it('are blocks with a command, a body and a response', () => {
    const text =
      '# About the file.\n\n# One.\na Metadata 1\n{topics: []}\n----\n{"topics": []}\n\n\nwait 5\n----\nok\n';
    expect(parseRecording(text)).toEqual([
      { command: 'a Metadata 1', body: '{topics: []}', response: '{"topics": []}', line: 4 },
      { command: 'wait 5', body: '', response: 'ok', line: 10 },
    ]);
  });

  it('have commands with words behind the version', () => {
    const command = parseCommand('a Fetch 12 let id=topics[0].id any host until errorCode=0 as me &');
    expect(command).toMatchObject({
      kind: 'send',
      api: 'Fetch',
      version: 12,
      clientId: 'me',
      isLater: true,
      names: [{ name: 'id', path: 'topics[0].id' }],
      until: { path: 'errorCode', value: '0' },
    });
    expect(() => parseCommand('a Fetch 12 unless x')).toThrow('unless');
  });

  it('write field names without quotes, and leave texts alone', () => {
    expect(parseRelaxedJson('{name: "a: b", list: [{x1: null}]}')).toEqual({ name: 'a: b', list: [{ x1: null }] });
  });

  it('write records out', async () => {
    const records = [{ key: 'k', value: 'v', headers: { h: '1' } }];
    const bytes = await batchesFromJson([
      { compression: 'gzip', producerId: 7, producerEpoch: 0, baseSequence: 3, records },
    ]);
    expect(await batchesToJson(bytes)).toEqual([
      {
        baseOffset: 0,
        producerId: 7,
        producerEpoch: 0,
        baseSequence: 3,
        compression: 'gzip',
        records: [{ offset: 0, key: 'k', value: 'v', headers: { h: '1' } }],
      },
    ]);
  });
});

describe('agreement', () => {
  it('takes any value but null for a star, and names every other difference', () => {
    expect(differences({ a: '*', b: [1, 2] }, { a: 5, b: [1, 2] })).toEqual([]);
    expect(differences({ a: '*', b: [1, 2], c: 1 }, { a: null, b: [1, 3], d: 1 })).toEqual([
      '.a: is null',
      '.b[1]: expected 2, got 3',
      '.c: missing',
      '.d: not expected',
    ]);
  });

  it('knows named values again: texts everywhere, numbers in fields of the same name', () => {
    const names = new Names();
    names.note(
      [
        { name: 'id', path: 'topicId' },
        { name: 'epoch', path: 'epoch' },
      ],
      { topicId: 'abcdef', epoch: 4 },
    );
    const response = { other: 'abcdef', epoch: 4, count: 4, port: 9092, host: 'here' };
    expect(shownResponse(response, show, names)).toEqual({
      other: '$id',
      epoch: '$epoch',
      count: 4,
      port: '*',
      host: '*',
    });
    expect(names.resolve('$id')).toBe('abcdef');
    expect(() => names.resolve('$nothing')).toThrow('$nothing');
  });

  it('sorts lists whose order does not matter', () => {
    const response = { topics: [{ name: 'b' }, { name: 'a' }] };
    expect(shownResponse(response, { ...show, sorted: ['topics'] }, new Names())).toEqual({
      topics: [{ name: 'a' }, { name: 'b' }],
    });
  });
});

it('a run keeps up with its recording when the blocks between two waits come soon after each other', () => {
  const run = (...blocks: readonly (readonly [string, number])[]) =>
    hasKeptUp(blocks.map(([command, tookMs]) => ({ block: { command, body: '', response: '', line: 1 }, tookMs })));
  expect(run(['a Metadata 1', 150], ['wait 1200', 1200], ['a Metadata 1', 150])).toBe(true);
  expect(run(['a Metadata 1', 150], ['b Metadata 1', 150])).toBe(false);
  expect(run(['a FindCoordinator 6 until errorCode=0', 5000], ['a Metadata 1', 150])).toBe(true);
});

describe('lists of blocks', () => {
  const expectations = {
    notServed: parseBlockList('data/quotas.txt quotas\n'),
    differences: parseBlockList('# Why.\n\ndata/fetch.txt:4 a reason\n'),
  };
  const checked = (file: string, line: number, differences: readonly string[]) =>
    evaluate(expectations, file, { block: { command: '', body: '', response: '', line }, differences });

  it('tell what is expected, wherever the recording lies', () => {
    expect(checked('/x/data/fetch.txt', 4, ['differs'])).toEqual({ kind: 'differs as listed', reason: 'a reason' });
    expect(checked('/x/data/fetch.txt', 4, [])).toEqual({ kind: 'agrees though listed', reason: 'a reason' });
    expect(checked('/x/data/fetch.txt', 5, ['differs'])).toEqual({ kind: 'differs' });
    expect(checked('/x/data/fetch.txt', 5, [])).toEqual({ kind: 'agrees' });
    expect(checked('/x/data/quotas.txt', 5, ['differs'])).toEqual({ kind: 'not counted', subject: 'quotas' });
  });

  it('need a text for each block, once', () => {
    expect(() => parseBlockList('data/fetch.txt:4')).toThrow('data/fetch.txt:4');
    expect(() => parseBlockList('a one\na two')).toThrow('a is listed twice');
  });
});
