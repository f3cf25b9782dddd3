import type { Clock } from '@streambus/runtime';
import { logLevel } from '../constants/constants.ts';
import type { LogEntry, Logger, logCreator } from '../types/logger.ts';
import { logToConsole } from './log-to-console.ts';

/** The most verbose level that is written. Loggers that follow `setLogLevel` share one. */
interface Threshold {
  level: logLevel;
}

const levelNames = ['NOTHING', 'ERROR', 'WARN', 'INFO', 'DEBUG'] as const;

interface Scope {
  readonly namespace: string;
  readonly threshold: Threshold;
}

/** Creates the logger of a `Kafka` object. */
export function createLogger(clock: Clock, level: logLevel = logLevel.INFO, creator?: logCreator): Logger {
  const threshold = thresholdFor(level);
  const output = new LogOutput(clock, threshold, creator === undefined ? logToConsole : creator(threshold.level));
  return output.loggerFor({ namespace: '', threshold });
}

/** KAFKAJS_LOG_LEVEL overrides the level with which a logger is created, but not a later `setLogLevel`. */
function thresholdFor(level: logLevel): Threshold {
  const forced = levelNames.find((name) => name === process.env['KAFKAJS_LOG_LEVEL']?.toUpperCase());
  return { level: forced === undefined ? level : logLevel[forced] };
}

/** Where all loggers of one `Kafka` object write. */
class LogOutput {
  readonly #clock: Clock;
  readonly #shared: Threshold;
  readonly #sink: (entry: LogEntry) => void;

  constructor(clock: Clock, shared: Threshold, sink: (entry: LogEntry) => void) {
    this.#clock = clock;
    this.#shared = shared;
    this.#sink = sink;
  }

  /** Applications pass these functions on without their object. */
  loggerFor(scope: Scope): Logger {
    return {
      error: (message, fields) => this.#write(scope, 'ERROR', message, fields),
      warn: (message, fields) => this.#write(scope, 'WARN', message, fields),
      info: (message, fields) => this.#write(scope, 'INFO', message, fields),
      debug: (message, fields) => this.#write(scope, 'DEBUG', message, fields),
      namespace: (namespace, level) =>
        this.loggerFor({ namespace, threshold: level === undefined ? this.#shared : thresholdFor(level) }),
      setLogLevel: (level) => {
        this.#shared.level = level;
      },
    };
  }

  #write({ namespace, threshold }: Scope, label: keyof typeof logLevel, message: string, fields?: object): void {
    const level = logLevel[label];
    // JavaScript callers pass null for a namespace without a level of its own.
    if (level > (threshold.level ?? this.#shared.level)) return;
    const timestamp = new Date(this.#clock.wallTimeMs()).toISOString();
    this.#sink({ namespace, level, label, log: { timestamp, logger: 'kafkajs', message, ...fields } });
  }
}
