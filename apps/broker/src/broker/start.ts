import { BrokerError } from '@streambus/broker-api';
import { createThreadedRecordProcessor, type RecordProcessor } from '@streambus/kafka';
import { type Clock, type Disk, onAbort, reportIfProgrammingError, type Timer, toError } from '@streambus/runtime';
import { createNodeDisk, createNodeNetwork, createNodeTlsServer, nodeClock, nodeRandom } from '@streambus/runtime/node';
import type { BrokerConfig, RunBrokerOptions } from '@streambus/settings';
import { Broker, type RunningBroker } from './broker.ts';
import type { BrokerObserver } from './observer.ts';

export type { RunningBroker } from './broker.ts';

export interface BrokerDependencies extends RunBrokerOptions {
  readonly observer?: BrokerObserver;
}

/** Its threads are shared by all brokers of this process. */
let recordProcessor: RecordProcessor | undefined;

/** How long an aborted start may take to finish before its parts are closed. */
const abortWithinMs = 1_000;

/**
 * Starts a broker; resolves when a client can produce. After a failed start all parts are closed.
 *
 * @throws BrokerError, DiskError, NetworkError, RaftNodeError: the message names the cause; `BROKER_STOPPING` if `signal` was aborted
 */
export async function runBroker(config: BrokerConfig, dependencies: BrokerDependencies): Promise<RunningBroker> {
  const { logger, clock = nodeClock, random = nodeRandom, network = createNodeNetwork() } = dependencies;
  // Two instances, so that a call that hangs on another file system, such as the backup's, is not blamed on the data disk.
  const files = dependencies.disk ?? createNodeDisk();
  const disk = config.storage === 'memory' ? await memoryDisk() : (dependencies.disk ?? createNodeDisk());
  recordProcessor ??= createThreadedRecordProcessor({ clock: nodeClock, logger });
  const { logLevels, observer } = dependencies;
  const ports = {
    logger,
    clock,
    random,
    network,
    disk,
    files,
    compression: recordProcessor,
    createTlsServer: createNodeTlsServer,
  };
  const broker = new Broker(config, logLevels === undefined ? ports : { ...ports, logLevels }, observer, dependencies);
  try {
    await (dependencies.signal === undefined ? broker.start() : startUnless(dependencies.signal, broker, clock));
    return broker;
  } catch (thrown) {
    try {
      await broker.close();
    } catch (second) {
      reportIfProgrammingError(second);
      logger.error({ err: second }, 'cannot close the parts that had already started');
    }
    throw toError(thrown);
  }
}

/** Starts a broker, unless the signal is aborted. */
async function startUnless(signal: AbortSignal, broker: Broker, clock: Clock): Promise<void> {
  let timer: Timer | undefined;
  const late = Promise.withResolvers<void>();
  const stopListening = onAbort(signal, () => {
    broker.abortStart();
    timer = clock.setTimer(abortWithinMs, () => late.resolve());
  });
  try {
    await Promise.race([broker.start(), late.promise]);
  } catch (thrown) {
    if (!signal.aborted) throw thrown;
  } finally {
    stopListening();
    timer?.cancel();
  }
  if (signal.aborted) throw new BrokerError('BROKER_STOPPING', 'the broker was shut down during startup');
}

async function memoryDisk(): Promise<Disk> {
  const { createMemoryDisk } = await import('@streambus/runtime/testing');
  return createMemoryDisk();
}
