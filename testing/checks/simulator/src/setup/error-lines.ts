import type { LogFields, Logger } from '@streambus/runtime';

type Listener = (message: string, fields: LogFields) => void;

/** The same logger, but listeners get every line that says that something is wrong. */
export function withErrorLines(logger: Logger, onError: Listener, onWarning?: Listener): Logger {
  return {
    debug: (fields, message) => logger.debug(fields, message),
    info: (fields, message) => logger.info(fields, message),
    warn(fields, message) {
      onWarning?.(message, fields);
      logger.warn(fields, message);
    },
    error(fields, message) {
      onError(message, fields);
      logger.error(fields, message);
    },
    child: (fields) => withErrorLines(logger.child(fields), onError, onWarning),
  };
}
