/** The log of the broker: pino behind the runtime's Logger, loaded after the start. */

export { type BufferedLogger, createBufferedLogger } from './buffered-logger.ts';
export { createClientLog } from './client-log.ts';
