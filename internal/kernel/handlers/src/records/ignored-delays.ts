import { isQueue } from '@streambus/metadata';
import type { BrokerServices } from '../services/services.ts';

const warnEveryMs = 60 * 60 * 1000;
/** The number of topics that get a warning in one interval. */
const maxTopics = 100;

/** Warns of delay headers on topics that ignore them. They are not refused, because programs forward headers. */
export class IgnoredDelays {
  readonly #services: Pick<BrokerServices, 'clock' | 'logger' | 'store'>;
  readonly #warned = new Set<string>();
  #forgetAtMs = 0;

  constructor(services: Pick<BrokerServices, 'clock' | 'logger' | 'store'>) {
    this.#services = services;
  }

  /** A topic has received a header that begins with `streambus.de`. */
  note(topic: string): void {
    const { clock, logger, store } = this.#services;
    const configs = store.state.topics.get(topic)?.configs;
    if (configs === undefined || isQueue(configs)) return;
    if (configs.get('streambus.delay.enable')?.trim().toLowerCase() === 'true') return;
    if (clock.monotonicMs() >= this.#forgetAtMs) {
      this.#warned.clear();
      this.#forgetAtMs = clock.monotonicMs() + warnEveryMs;
    }
    if (this.#warned.has(topic) || this.#warned.size >= maxTopics) return;
    this.#warned.add(topic);
    logger.warn(
      { code: 'SB_DELAY_IGNORED', topic },
      'a record has a delay or deduplication header, which its topic ignores without streambus.delay.enable=true',
    );
  }
}
