import type { SeededRandom } from '@streambus/runtime/testing';
import type { Cluster } from '../cluster/cluster.ts';
import type { Member } from '../cluster/member.ts';
import { type LastingFault, lastingFaults } from '../faults/lasting-faults.ts';
import type { Nemesis } from '../faults/nemesis.ts';
import { pick } from '../setup/pick.ts';
import { slowFaultKinds } from '../setup/sick-kinds.ts';
import type { Trace } from '../setup/trace.ts';
import type { World } from '../world/world.ts';
import type { BrokerChecker } from './broker-checker.ts';

interface StrikeDependencies {
  readonly world: World;
  readonly cluster: Cluster;
  readonly random: SeededRandom;
  readonly trace: Trace;
  readonly nemesis: Nemesis;
  readonly brokers: BrokerChecker;
}

/** The steps of a demotion after which the second fault strikes. */
const steps = ['suspected', 'demoted', 'demoted', 'demoted', 'recovering', 'recovering', 'ended'] as const;
const stepLimitUs = 15_000_000;

/** Makes a broker slow, and injects a second fault at a drawn step of its demotion. @returns the faults that last */
export async function strikeDemotion(dependencies: StrikeDependencies): Promise<readonly LastingFault[]> {
  const { world, cluster, random, trace, nemesis, brokers } = dependencies;
  const lasting: LastingFault[] = [];
  const othersThan = (member: Member): Member[] => cluster.members.filter((other) => other !== member);
  const slowDown = (victim: Member): void => {
    const kind = pick(random, slowFaultKinds);
    const target = { world, network: cluster.network, random, victim, peers: othersThan(victim), clients: [] };
    const fault = lastingFaults[kind](target);
    trace.line('nemesis', `${kind} (${fault.severity}) of broker ${victim.id}`);
    lasting.push(fault);
  };
  const healFirst = (): void => {
    trace.line('nemesis', 'heals the first slow broker');
    lasting.pop()?.heal();
  };
  const reach = (stage: BrokerChecker['demotionStage']): Promise<boolean> =>
    world.runUntil(() => brokers.demotionStage === stage, world.nowUs + stepLimitUs);

  const first = pick(random, cluster.members);
  const step = pick(random, steps);
  slowDown(first);
  if (step === 'suspected') await world.run(1_500_000 + random.below(1_000_000));
  else if ((await reach('demoted')) && step !== 'demoted') {
    healFirst();
    if ((await reach('recovering')) && step === 'ended') await reach(undefined);
  }
  // Leaders and ISRs change in the first milliseconds of a step.
  await world.run(random.below(pick(random, [3000, 30_000, 2_000_000])));
  if (brokers.demotionStage === 'demoted') brokers.figures.faultsWhileDemoted++;
  if (brokers.demotionStage === 'recovering') brokers.figures.faultsWhileRecovering++;
  if (random.below(4) > 0) nemesis.injectAny();
  else {
    if (random.below(2) === 0) healFirst();
    slowDown(pick(random, othersThan(first)));
    brokers.figures.secondSlowBrokers++;
    await world.run(3_000_000);
  }
  return lasting;
}
