import type { Clock, Logger } from '@streambus/runtime';

/** Log collectors cut long lines. */
const lossesPerLine = 20;
/** Older stops are only in the log. */
const maxStops = 16;

interface Stop {
  readonly mirror: string;
  readonly losses: readonly string[];
  readonly timeMs: number;
}

/** The losses of this broker's forced stops. A stopped topic cannot be compared again if the response gets lost. */
export class AcceptedLosses {
  readonly #ports: { readonly clock: Clock; readonly logger: Logger };
  #stops: readonly Stop[] = [];

  constructor(ports: { readonly clock: Clock; readonly logger: Logger }) {
    this.#ports = ports;
  }

  record(mirror: string, losses: readonly string[]): void {
    const { clock, logger } = this.#ports;
    for (let at = 0; at < losses.length; at += lossesPerLine) {
      const missing = losses.slice(at, at + lossesPerLine);
      logger.warn({ mirror, missing, count: losses.length }, 'a mirror was stopped with an accepted loss');
    }
    this.#stops = [...this.#stops, { mirror, losses, timeMs: clock.wallTimeMs() }].slice(-maxStops);
  }

  /** One line for each loss of a mirror. */
  describe(mirror: string): readonly string[] {
    return this.#stops
      .filter((stop) => stop.mirror === mirror)
      .flatMap(({ losses, timeMs }) =>
        losses.map((loss) => `accepted by the stop at ${new Date(timeMs).toISOString()}: ${loss}`),
      );
  }

  /** A new mirror has taken the name. */
  forget(mirror: string): void {
    this.#stops = this.#stops.filter((stop) => stop.mirror !== mirror);
  }
}
