import type { SeededRandom } from '@streambus/runtime/testing';
import type { BrokerTraits } from './broker-traits.ts';
import type { FaultKind } from './fault-kinds.ts';
import { pick } from './pick.ts';
import type { ShortRunTraits } from './transaction-run-traits.ts';

const powerLosses: readonly FaultKind[] = ['power loss', 'power loss between two writes', 'power loss everywhere'];

/** Draws three brokers that lose their power or fill their disks while small batches pass through their journals. In a third of the runs, one has a disk that lies. */
export function drawJournalRun(random: SeededRandom): ShortRunTraits {
  const others = ([...powerLosses, 'kill', 'disk full'] as const).filter(() => random.below(100) < 30);
  const isLying = random.below(3) === 0;
  const run: ShortRunTraits = {
    size: 3,
    breakMs: 800,
    outagePercent: 5,
    calmMs: 50,
    faults: new Set(isLying ? ['syncs of the journal ignored'] : [pick(random, powerLosses), ...others]),
    faultEveryMs: pick(random, [400, 600]),
    network: { delayUs: 200, jitterUs: 200, splitPercent: 0, transitBytes: 262_144 },
    disk: { operationUs: 20, syncUs: pick(random, [100, 1000]), slowSyncPercent: pick(random, [0, 5]) },
    brokers: drawBrokers(random, isLying),
  };
  return !isLying && random.below(6) === 0 ? withReserve(run) : run;
}

/** A broker reserves space for delayed writes once it has 256 KiB of records, and has measured its disk twice. */
function withReserve(run: ShortRunTraits): ShortRunTraits {
  return {
    ...run,
    warmUpMs: 2000,
    breakMs: 1200,
    faults: new Set([...run.faults, 'disk full']),
    disk: { ...run.disk, totalBytes: 2 ** 30 },
    brokers: { ...run.brokers, clients: { ...run.brokers.clients, thinkMs: 20, maxRecords: 2, maxValueBytes: 5000 } },
  };
}

function drawBrokers(random: SeededRandom, isLying: boolean): BrokerTraits {
  // With a single replica, no other one can make up for a fault of the journal.
  const replicationFactor = isLying ? 3 : pick(random, [1, 3]);
  return {
    config: {
      brokerSessionTimeoutMs: 500,
      replicaLagTimeMaxMs: 500,
      logSegmentBytes: pick(random, [32_768, 16_777_216]),
      messageMaxBytes: 32_768,
      // The smallest one, whose files are used again most often.
      journalMaxBytes: 131_072,
      leaderImbalanceCheckIntervalSeconds: 300,
      offsetsTopicNumPartitions: 1,
    },
    topics: [
      {
        partitions: 2,
        replicationFactor,
        minInsyncReplicas: Math.min(replicationFactor, pick(random, [1, 2])),
        isCompacted: false,
      },
    ],
    clients: {
      producers: 1,
      plainProducers: 0,
      applications: 0,
      customers: 0,
      bakers: 0,
      readers: 0,
      groupMembers: 0,
      thinkMs: 40,
      requestTimeoutMs: 500,
      maxInflight: pick(random, [1, 5]),
      maxRecords: 5,
      // With the largest ones, batches for the journal and batches that are synced in their segment alternate.
      maxValueBytes: pick(random, [1500, 1500, 5000]),
      followerReadPercent: 0,
    },
  };
}
