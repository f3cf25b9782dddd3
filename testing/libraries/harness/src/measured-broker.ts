import { type BrokerProcess, type BrokerProcessOptions, startBrokerProcess } from './broker-process.ts';

export interface MeasuredBroker extends BrokerProcess {
  /** The heap and the buffers of its main thread after a full garbage collection. Await one call before the next. */
  liveBytes(): Promise<number>;
}

/** Makes a broker print its live bytes at SIGUSR2. Buffers are freed after the collection that finds them unused. */
const reportMemory = `process.on('SIGUSR2', () => {
  gc();
  setTimeout(() => {
    gc();
    const { heapUsed, external } = process.memoryUsage();
    console.error('live bytes: ' + (heapUsed + external));
  }, 500);
});`;

/** Starts a broker process whose memory can be measured without its garbage. */
export async function startMeasuredBroker(
  options: Omit<BrokerProcessOptions, 'nodeOptions' | 'onStderr'>,
): Promise<MeasuredBroker> {
  let report = Promise.withResolvers<number>();
  const broker = await startBrokerProcess({
    ...options,
    nodeOptions: ['--expose-gc', '--import', `data:text/javascript,${encodeURIComponent(reportMemory)}`],
    onStderr(text) {
      const bytes = /live bytes: (\d+)/.exec(text)?.[1];
      if (bytes !== undefined) report.resolve(Number(bytes));
    },
  });
  return Object.assign(broker, {
    liveBytes(): Promise<number> {
      report = Promise.withResolvers();
      process.kill(broker.pid, 'SIGUSR2');
      return report.promise;
    },
  });
}
