import { measurePair, startPair } from '../../transport/pair.ts';
import { shortLimits } from '../../warm-up.ts';
import { notePackageVersion, type PartContext } from '../part.ts';

const cells = [
  { id: 'requests', ours: 'messenger', grpc: 'grpcUnary', load: { work: 'round-trips', messageBytes: 64 } },
  { id: 'small-messages', ours: 'streambus', grpc: 'grpc', load: { work: 'stream', messageBytes: 64 } },
  { id: 'large-messages', ours: 'streambus', grpc: 'grpc', load: { work: 'stream', messageBytes: 65_536 } },
] as const;

/** The messenger beside unary calls of gRPC-js, and a channel beside a gRPC stream. */
export async function measure({ recorder }: PartContext): Promise<void> {
  notePackageVersion(recorder, '@grpc/grpc-js');
  for (const { id, ours, grpc, load } of cells) {
    await using stack = new AsyncDisposableStack();
    const systems = [
      { name: 'streambus', pair: stack.use(await startPair(ours, false, id)) },
      { name: 'grpc', pair: stack.use(await startPair(grpc, false, id)) },
    ];
    const run = async ({ pair }: (typeof systems)[number]) => ({
      perSecond: (await measurePair(pair, load, 100, recorder.size(500, 200))).messagesPerSecond,
    });
    for (const system of systems) await recorder.warmUp(`${system.name} with ${id}`, shortLimits, () => run(system));
    await recorder.compare(id, 3, systems, run);
  }
}
