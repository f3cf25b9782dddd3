import { connect } from '@streambus/client';
import { runOrThrow, startBrokerProcess, startRemote } from '@streambus-testing/harness';
import { javaScriptClients } from '../../clients/driven-client.ts';
import type { ClientFunctions } from '../../clients/speed/client-program.ts';
import type { Window } from '../../clients/speed/loads.ts';
import { shortLimits } from '../../warm-up.ts';
import { compileLoadProgram, notePackageVersion, type PartContext } from '../part.ts';

const clientProgram = new URL('../../clients/speed/client-program.ts', import.meta.url);
const recordBytes = 100;
const partitions = 6;

/** The client beside other clients. The broker does not sync, so that the clients are the bottleneck. */
export async function measure(context: PartContext): Promise<void> {
  const { recorder, stack, directory } = context;
  const program = await compileLoadProgram(context);
  for (const name of ['kafkajs', '@platformatic/kafka']) notePackageVersion(recorder, name);
  const settings = ['flush.policy=os', 'group.initial.rebalance.delay.ms=0'];
  const { bootstrap } = stack.use(await startBrokerProcess({ dataDir: directory, settings }));
  const { admin } = stack.use(connect(bootstrap));
  const runLibrdkafka = async (mode: string, topic: string, ...numbers: number[]): Promise<Window> =>
    JSON.parse(await runOrThrow(program, mode, bootstrap, topic, ...[...numbers, partitions].map(String)));
  const windowMs = recorder.size(1200, 300);
  // This is far more than a client prefetches.
  const oldRecords = recorder.size(2_000_000, 20_000);

  for (const mode of ['produce', 'consume'] as const) {
    await using processes = new AsyncDisposableStack();
    const topic = `client-${mode}`;
    await admin.createTopic(topic, { partitions });
    if (mode === 'consume') await runLibrdkafka('fill', topic, recordBytes, oldRecords * recordBytes);
    const amount = mode === 'produce' ? recordBytes : oldRecords;
    // librdkafka's time limit includes connecting, so it gets enough to read all records.
    const limitMs = mode === 'produce' ? windowMs : 10_000;
    const clients = [{ name: 'librdkafka', run: () => runLibrdkafka(mode, topic, amount, limitMs).then(rateOf) }];
    for (const name of javaScriptClients) {
      const remote = processes.use(startRemote<ClientFunctions>(clientProgram, name));
      await remote.call('open', name, bootstrap, topic);
      clients.push({ name, run: () => remote.call(mode, amount, windowMs).then(rateOf) });
    }
    for (const { name, run } of clients) await recorder.warmUp(`the client ${name} (${mode})`, shortLimits, run);
    await recorder.compare(topic, 3, clients, ({ run }) => run());
    await admin.deleteTopic(topic);
  }
}

function rateOf({ records, elapsedMs, processorMs }: Window) {
  return { perSecond: (records * 1000) / elapsedMs, cpuUs: (processorMs * 1000) / records };
}
