import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { createMetadataLogStateMachine, hashMetadataState } from '@streambus/codec';
import { createMetadataStateMachine } from '@streambus/metadata';

/** A log of metadata commands at one level, and what the version that recorded it computed. */
export interface Recording {
  /** Encoded commands, in Base64. */
  readonly commands: readonly string[];
  readonly digests: readonly string[];
}

const commandsPerStateHash = 25;

/** The file of a level's {@link Recording}, as compressed JSON. */
export function recordingFile(level: number): string {
  return fileURLToPath(new URL(`level-${level}.json.gz`, import.meta.url));
}

/** Applies the commands. Returns a digest for each: of its encoded result, and at intervals of the state too. */
export function digestsOf(commands: readonly string[]): string[] {
  const machine = createMetadataStateMachine();
  const log = createMetadataLogStateMachine(machine);
  return commands.map((command, index) => {
    const hash = createHash('sha256').update(log.apply({ data: new Uint8Array(Buffer.from(command, 'base64')) }));
    if ((index + 1) % commandsPerStateHash === 0) hash.update(hashMetadataState(machine.state));
    return hash.digest('hex').slice(0, 4);
  });
}
