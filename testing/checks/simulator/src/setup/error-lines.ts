import type { LogFields, Logger } from '@streambus/runtime';

/** The same logger, but a listener gets every line that says that something is wrong. */
export function withErrorLines(logger: Logger, onError: (message: string, fields: LogFields) => void): Logger {
  return {
    debug: (fields, message) => logger.debug(fields, message),
    info: (fields, message) => logger.info(fields, message),
    warn: (fields, message) => logger.warn(fields, message),
    error(fields, message) {
      onError(message, fields);
      logger.error(fields, message);
    },
    child: (fields) => withErrorLines(logger.child(fields), onError),
  };
}
