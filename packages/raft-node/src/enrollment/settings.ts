import type { Clock, Disk, Logger, Random } from '@streambus/runtime';
import type { AskDependencies, TransportTlsOptions } from '@streambus/transport';
import type { StartRaftNodeOptions } from '../api/start-options.ts';
import type { RaftNodeSettings } from '../driver/settings.ts';

/** Three times the longest backoff of the transport, so that every node which runs has dialed again. */
export const redialMs = 3000;

export interface EnrollmentSettings
  extends RaftNodeSettings,
    Required<Pick<StartRaftNodeOptions, 'directory' | 'peers' | 'plaintext' | 'admitsUnknown'>> {
  readonly tls: TransportTlsOptions | undefined;
}

export interface EnrollmentDependencies extends AskDependencies {
  readonly clock: Clock;
  readonly random: Random;
  readonly disk: Disk;
  readonly logger: Logger;
}

/** The certificate of this node must have one of these names, as in the transport's handshake. */
export function certificateNamesOf({ certificateName }: TransportTlsOptions, id: number): readonly string[] {
  return [certificateName?.(id) ?? `node-${id}`].flat();
}
