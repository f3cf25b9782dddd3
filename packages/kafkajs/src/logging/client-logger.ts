import { type LogFields, type Logger as RuntimeLogger, toError } from '@streambus/runtime';
import type { Logger } from '../types/logger.ts';

/** Forwards the log lines of `@streambus/client` to the kafkajs logger. */
export function clientLogger(logger: Logger, common: LogFields = {}): RuntimeLogger {
  const extraOf = ({ err, ...fields }: LogFields): object => ({
    ...common,
    ...fields,
    ...(err !== undefined && { error: toError(err).message }),
  });
  return {
    debug: (fields, message) => logger.debug(message, extraOf(fields)),
    info: (fields, message) => logger.info(message, extraOf(fields)),
    warn: (fields, message) => logger.warn(message, extraOf(fields)),
    error: (fields, message) => logger.error(message, extraOf(fields)),
    child: (fields) => clientLogger(logger, { ...common, ...fields }),
  };
}
