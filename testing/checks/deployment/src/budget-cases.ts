import { randomUUID } from 'node:crypto';
import { connect } from '@streambus/client';
import { apis, errorName } from '@streambus/kafka';
import { connectKafka } from '@streambus-testing/harness';
import { expect, vi } from 'vitest';
import { buildUnderTest } from './build-under-test.ts';

/** A broker with 256 MiB, whose budgets a case fills. */
export interface Subject {
  readonly bootstrap: string;
  /** Runs a command until it succeeds. */
  run(line: string): Promise<string>;
  /** Restarts the broker, with further settings from now on. */
  restart(...settings: readonly string[]): Promise<void>;
}

/** How to fill one budget, and how to get out. */
export interface BudgetCase {
  readonly settings?: readonly string[];
  /** The alert that must fire before the first refusal. Default: StreamBusBudgetNearlyFull. */
  readonly alert?: string;
  /** The name under which the user `clicks` is reported. Default: `clicks`. */
  readonly largestUser?: string;
  /** The words with which the refusal names it, if it has a limit of its own. */
  readonly naming?: string;
  /** Set if the refusal has no room for a message, so that the broker logs it with this text. */
  readonly loggedRefusal?: string;
  /** Set if the budget keeps no room for small users, with the reason. */
  readonly withoutReserve?: string;
  /** The number of items that fill about 80 % of the budget. */
  readonly items: number;
  prepare?(subject: Subject): Promise<unknown>;
  /** Adds items for the user `clicks` or `payments`. @throws Error with the refusal */
  add(subject: Subject, user: string, count: number): Promise<unknown>;
  /** Words of the manual's remedy, which {@link recover} follows. */
  readonly remedy: string;
  recover(subject: Subject): Promise<unknown>;
}

const users = ['clicks', 'payments'];
const times = <Item>(length: number, create: () => Item): Item[] => Array.from({ length }, create);

/** Long names fill a budget with few requests. */
const longName = (user: string): string => `${user}-0${randomUUID()}${'x'.repeat(4000)}`;

function requireSuccess(code: number | undefined, message?: string | null): void {
  if (code !== 0) throw new Error(`${errorName(code ?? -1)} ${message ?? ''}`);
}

async function register({ bootstrap }: Subject, subject: string, doc: string): Promise<void> {
  const response = await fetch(`http://${bootstrap}/subjects/${subject}/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ schema: JSON.stringify({ type: 'record', name: 'Event', doc, fields: [] }) }),
  });
  const body = await response.text();
  if (!response.ok) throw new Error(body);
}

/** Creates the topic of a coordinator, and waits until it is loaded. */
async function startCoordinator({ bootstrap }: Subject, keyType: 0 | 1): Promise<void> {
  using kafka = await connectKafka(bootstrap);
  requireSuccess((await kafka.call(apis.findCoordinator, 2, { key: 'first', keyType })).errorCode);
}

/** @throws Error while the coordinator is loading */
async function hasTransactionalIds({ bootstrap }: Subject): Promise<boolean> {
  using kafka = await connectKafka(bootstrap);
  const listed = await kafka.call(apis.listTransactions, 1, { stateFilters: [], producerIdFilters: [] });
  requireSuccess(listed.errorCode);
  return listed.transactionStates.length > 0;
}

/** A case for each value of the label `budget`. */
export const budgetCases: Readonly<Record<string, BudgetCase>> = {
  jobs: {
    alert: 'StreamBusJobIndexNearlyFull',
    settings: [`job.index.bytes=${2 ** 22}`],
    items: 45_000,
    async prepare({ run }) {
      for (const user of users) await run(`queues create ${user} --if-not-exists`);
    },
    async add({ bootstrap }, user, count) {
      await using cluster = connect(bootstrap);
      await cluster.sendAll(
        user,
        times(count, () => ({ value: '0' })),
      );
    },
    remedy: 'streambus queues empty',
    recover: ({ run }) => run('queues empty clicks --yes'),
  },

  deduplication_ids: {
    // 0.2.0 lacks the setting, so another build is filled to its default.
    ...(buildUnderTest.binary === undefined
      ? { settings: ['deduplication.max.ids=2500'], items: 2000 }
      : { items: 105_000 }),
    async prepare(subject) {
      for (const user of users)
        await subject.run(`topics create ${user} --if-not-exists --config streambus.delay.enable=true`);
      // Without schemas, the ids would borrow a second part.
      await register(subject, 'any', '');
    },
    async add({ bootstrap }, user, count) {
      await using cluster = connect(bootstrap);
      await cluster.sendAll(
        user,
        times(count, () => ({ value: '', deduplicate: randomUUID() })),
      );
    },
    remedy: 'deduplication.max.ids',
    recover: ({ restart }) => restart('deduplication.max.ids=400000'),
  },

  schedules: {
    settings: ['schedules.max.bytes=2097152'],
    // The schedules of a queue are spread over 8 partitions, and the fullest one counts.
    items: 160,
    naming: 'the schedules of its topic',
    async add({ bootstrap }, user, count) {
      await using cluster = connect(bootstrap);
      const queue = cluster.queue(user);
      const first = (await queue.schedules()).length;
      for (let index = first; index < first + count; index++)
        await queue.schedule(`report-${index}`, { cron: '0 0 1 1 *' }, 'x'.repeat(40_000));
    },
    remedy: 'streambus schedules delete',
    async recover({ bootstrap, run }) {
      await run('schedules delete clicks/report-0');
      await using cluster = connect(bootstrap);
      const queue = cluster.queue('clicks');
      for (const { name } of await queue.schedules()) await queue.unschedule(name);
    },
  },

  schemas: {
    items: 66,
    async add(subject, user, count) {
      for (const doc of times(count, () => randomUUID().padEnd(200_000, 'x'))) await register(subject, user, doc);
    },
    remedy: 'streambus schemas delete',
    recover: ({ run }) => run('schemas delete clicks --permanent --yes'),
  },

  groups: {
    largestUser: 'clicks-*',
    loggedRefusal: 'new groups and offsets are refused',
    items: 700,
    async prepare(subject) {
      await subject.run('topics create events --if-not-exists');
      await subject.run('consume events --group first --exit-on-end');
    },
    async add({ bootstrap }, user, count) {
      using kafka = await connectKafka(bootstrap);
      const topics = [
        { name: 'events', partitions: [{ partitionIndex: 0, committedOffset: 0, committedMetadata: '' }] },
      ];
      const commits = times(count, () => kafka.call(apis.offsetCommit, 7, { groupId: longName(user), topics }));
      for (const response of await Promise.all(commits)) requireSuccess(response.topics[0]?.partitions[0]?.errorCode);
    },
    remedy: 'streambus groups delete',
    async recover({ bootstrap, run }) {
      using kafka = await connectKafka(bootstrap);
      const names = (await kafka.call(apis.listGroups, 2, {})).groups.map(({ groupId }) => groupId);
      while (names.length > 0) await run(`groups delete --yes --if-exists ${names.splice(0, 250).join(' ')}`);
    },
  },

  transactional_ids: {
    largestUser: 'clicks-*',
    loggedRefusal: 'new transactional ids are refused',
    items: 790,
    prepare: (subject) => startCoordinator(subject, 1),
    async add({ bootstrap }, user, count) {
      using kafka = await connectKafka(bootstrap);
      for (const transactionalId of times(count, () => longName(user))) {
        const { errorCode } = await kafka.call(apis.initProducerId, 1, { transactionalId, transactionTimeoutMs: 1000 });
        requireSuccess(errorCode);
      }
    },
    remedy: 'transactional.id.expiration.ms',
    async recover(subject) {
      await subject.restart('transactional.id.expiration.ms=1000');
      // The budget also looks free before the ids are loaded. They expire a minute after that.
      for (const isExpected of [true, false]) {
        const check = async () => expect(await hasTransactionalIds(subject)).toBe(isExpected);
        await vi.waitFor(check, { timeout: 120_000, interval: 500 });
      }
    },
  },

  security_entries: {
    settings: ['authorizer.class.name=StandardAuthorizer', 'allow.everyone.if.no.acl.found=true'],
    largestUser: 'ACLs',
    naming: 'access rules; it can have',
    withoutReserve: 'only administrators add entries',
    items: 160_000,
    async add({ bootstrap }, user, count) {
      using kafka = await connectKafka(bootstrap);
      const rule = { resourceType: 2, resourcePatternType: 3, host: '*', operation: 3, permissionType: 3 };
      for (let left = count; left > 0; left -= 500) {
        const principal = `User:${user}`;
        const creations = times(Math.min(left, 500), () => ({ ...rule, principal, resourceName: randomUUID() }));
        const { results } = await kafka.call(apis.createAcls, 2, { creations });
        for (const { errorCode, errorMessage } of results) requireSuccess(errorCode, errorMessage);
      }
    },
    remedy: 'streambus acls remove',
    recover: ({ run }) => run('acls remove clicks'),
  },
};
