import {
  latestMetadataLevel,
  type MetadataCommand,
  metadataFeature,
  type SetFeatureLevelCommand,
  type SingleCommand,
} from '@streambus/metadata';
import { brokerCommands } from './broker-commands.ts';
import type { CommandCodec, CommandCodecs, SingleKind } from './command-codec.ts';
import { CodecError } from './errors.ts';
import { int32 } from './fields.ts';
import { metadata as wire } from './generated/metadata.js';
import { partitionCommands } from './partition-commands.ts';
import { securityCommands } from './security-commands.ts';
import { topicCommands } from './topic-commands.ts';
import { fromBytes, toBytes } from './wire.ts';

/** Encodes a metadata command. @throws CodecError `CODEC_NOT_ENCODABLE` */
export function encodeMetadataCommand(command: MetadataCommand): Uint8Array {
  return toBytes(wire.Command, commandToWire(command));
}

/**
 * Decodes a metadata command. The state machine may still refuse it, because only that checks the values.
 *
 * @throws CodecError
 */
export function decodeMetadataCommand(bytes: Uint8Array): MetadataCommand {
  return fromBytes('metadata command', wire.Command, bytes, commandFromWire);
}

const codecs: CommandCodecs<SingleKind> = {
  ...brokerCommands,
  ...topicCommands,
  ...partitionCommands,
  ...securityCommands,
};

/**
 * Returns the codec of a kind. The type of the table is correct for each kind separately, but TypeScript cannot see
 * that here.
 */
function codecOf(kind: SingleKind): CommandCodec<SingleCommand, unknown> {
  return codecs[kind] as CommandCodec<SingleCommand, unknown>;
}

function commandToWire(command: MetadataCommand): wire.Command.$Properties {
  if (command.kind === 'batch') return { batch: { commands: command.commands.map(singleToWire) } };
  return singleToWire(command);
}

function singleToWire(command: SingleCommand): wire.Command.$Properties {
  if (command.kind === 'setFeatureLevel' && command.name === metadataFeature) {
    return { raiseMetadataLevel: { level: int32(command.level, 'metadata level') } };
  }
  return { [command.kind]: codecOf(command.kind).toWire(command) };
}

function commandFromWire(command: wire.Command.$Properties): MetadataCommand {
  if (command.kind !== 'batch') return singleFromWire(command);
  return { kind: 'batch', commands: command.batch?.commands?.map(singleFromWire) ?? [] };
}

function singleFromWire(command: wire.Command.$Properties): SingleCommand {
  const { kind } = command;
  if (kind === 'batch') throw new CodecError('CODEC_VALUE_INVALID', 'a metadata command is a batch within a batch');
  if (kind === undefined) {
    throw new CodecError(
      'CODEC_VALUE_INVALID',
      'a metadata command is of a kind that this version does not know. A newer version of StreamBus wrote it: start that version',
    );
  }
  if (kind === 'raiseMetadataLevel') return levelFromWire(command.raiseMetadataLevel?.level ?? 0);
  return codecOf(kind).fromWire(command[kind]);
}

function levelFromWire(level: number): SetFeatureLevelCommand {
  if (level <= latestMetadataLevel) return { kind: 'setFeatureLevel', name: metadataFeature, level };
  throw new CodecError(
    'CODEC_FORMAT_UNSUPPORTED',
    `the cluster has raised its metadata to level ${level}; this version of StreamBus supports levels up to ${latestMetadataLevel}. ` +
      'Start a newer version',
  );
}
