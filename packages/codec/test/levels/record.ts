// node --conditions=@streambus/source packages/codec/test/levels/record.ts: records each metadata level that has no recording.
// The commands are stored, because the generator gives others as soon as a level or a kind of command is added.
import { existsSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { encodeMetadataCommand } from '@streambus/codec';
import {
  applyCommand,
  emptyState,
  latestMetadataLevel,
  type MetadataCommand,
  metadataFeature,
  metadataLevel,
} from '@streambus/metadata';
import { randomCommand } from '@streambus/metadata/testing';
import { createSeededRandom } from '@streambus/runtime/testing';
import { digestsOf, type Recording, recordingFile } from './recording.ts';

const commandCount = 500;

for (let level = 0; level <= latestMetadataLevel; level++) {
  if (existsSync(recordingFile(level))) continue;
  const commands = commandsAt(level).map((command) => Buffer.from(encodeMetadataCommand(command)).toString('base64'));
  const recording: Recording = { commands, digests: digestsOf(commands) };
  writeFileSync(recordingFile(level), gzipSync(JSON.stringify(recording)));
  console.log(`Recorded level ${level}.`);
}

function commandsAt(level: number): MetadataCommand[] {
  const random = createSeededRandom(level);
  const raise: MetadataCommand = { kind: 'setFeatureLevel', name: metadataFeature, level };
  const commands: MetadataCommand[] = [raise];
  let { state } = applyCommand(emptyState(), raise);
  while (commands.length < commandCount) {
    const command = randomCommand(random, state);
    const next = applyCommand(state, command).state;
    if (metadataLevel(next) !== level) continue;
    commands.push(command);
    state = next;
  }
  return commands;
}
