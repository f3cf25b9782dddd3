import type { CommandOf, SingleCommand } from '@streambus/metadata';
import type { metadata as wire } from './generated/metadata.js';

/** The kinds of commands other than batches. */
export type SingleKind = SingleCommand['kind'];

/** The encoded form of each kind: the field of the schema with the same name. */
export type CommandBody<Kind extends SingleKind> = NonNullable<wire.Command.$Properties[Kind]>;

/** Encodes and decodes one kind of command. */
export interface CommandCodec<Command, Body> {
  /** @throws CodecError `CODEC_NOT_ENCODABLE` */
  toWire(command: Command): Body;
  /** @throws CodecError `CODEC_VALUE_INVALID` */
  fromWire(body: Body): Command;
}

export type CommandCodecs<Kind extends SingleKind> = {
  readonly [Each in Kind]: CommandCodec<CommandOf<Each>, CommandBody<Each>>;
};
