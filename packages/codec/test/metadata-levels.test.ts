import { existsSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { decodeMetadataCommand } from '@streambus/codec';
import { latestMetadataLevel } from '@streambus/metadata';
import { expect, it } from 'vitest';
import { digestsOf, type Recording, recordingFile } from './levels/recording.ts';

const levels = Array.from({ length: latestMetadataLevel + 1 }, (_, level) => level);

it.each(levels)('commands at metadata level %i give the recorded results and states', (level) => {
  expect(existsSync(recordingFile(level)), 'a new level needs a recording: see levels/record.ts').toBe(true);
  const { commands, digests }: Recording = JSON.parse(gunzipSync(readFileSync(recordingFile(level))).toString());
  const index = digestsOf(commands).findIndex((digest, each) => digest !== digests[each]);
  const command = commands[index];
  expect(
    command && decodeMetadataCommand(new Uint8Array(Buffer.from(command, 'base64'))),
    `replicas of two versions would diverge at or shortly before command ${index}: apply the change from a new level only`,
  ).toBeUndefined();
});
