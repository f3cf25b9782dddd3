import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isFull } from '@streambus/runtime/seeds';
import { describe, expect, it } from 'vitest';
import { missingSubject, readExpectations, recordingName } from '../src/interactions/expectations.ts';
import { parseRecording } from '../src/interactions/recording.ts';
import { describeBlock } from '../src/interactions/report.ts';
import { recordingsIn, runAlone } from '../src/interactions/run-directory.ts';

const files = recordingsIn([join(import.meta.dirname, '../recordings/kafka')]);
const expectations = readExpectations();
const served = files.filter((file) => missingSubject(expectations, file) === undefined);
/** The long tests replay all of them. */
const replayed = served.filter((_, index) => isFull() || index % 12 === 0);

describe('responses are those of Apache Kafka 4.4', () => {
  it.concurrent.each(replayed.map((file) => ({ file, name: recordingName(file) })))('$name', async ({ file }) => {
    const { blocks } = await runAlone(file, expectations);
    const wrong = blocks.filter(({ verdict }) => ['differs', 'agrees though listed'].includes(verdict.kind));
    expect(wrong.flatMap(describeBlock), 'agree, or stand in recordings/kafka/differences.list').toEqual([]);
  });

  it('is compared for every block that is listed', () => {
    const known = new Set(
      files.flatMap((file) => [
        recordingName(file),
        ...parseRecording(readFileSync(file, 'utf8')).map(({ line }) => `${recordingName(file)}:${line}`),
      ]),
    );
    const listed = [...expectations.notServed.keys(), ...expectations.differences.keys()];
    const isKnown = (block: string): boolean =>
      known.has(block) || (block.endsWith('*') && [...known].some((one) => one.startsWith(block.slice(0, -1))));
    expect(listed.filter((block) => !isKnown(block))).toEqual([]);
  });
});
