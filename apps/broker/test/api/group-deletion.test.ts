import { connect } from '@streambus/client';
import { type Logger, silentLogger } from '@streambus/runtime';
import { runAgainst } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { expect, it } from 'vitest';

const limit = 'share.delivery.count.limit';

it.each([
  [undefined, '5', 1],
  ['delete', '5', 0],
  ['keep', '2', 0],
])(
  'with group.settings.on.delete=%s, a deleted group has the limit %s, after %i warnings',
  async (choice, value, count) => {
    const warnings: unknown[][] = [];
    const logger: Logger = {
      ...silentLogger,
      warn: (...line: unknown[]) => void warnings.push(line),
      child: () => logger,
    };
    await using broker = await startBroker({ logger, config: { offsetsTopicNumPartitions: 1 } });
    await using cluster = connect(broker.bootstrap);
    const run = runAgainst(() => broker.bootstrap);
    if (choice !== undefined)
      expect(await run(`cluster settings --set group.settings.on.delete=${choice}`)).toMatchObject({ code: 0 });
    await run('topics create mails');
    for (const group of ['a', 'b']) {
      await cluster.admin.configure({ group }, { [limit]: '2' });
      expect(await run(`groups reset ${group} --topic mails --to-end --yes`)).toMatchObject({ code: 0 });
      await cluster.admin.deleteGroup(group);
      expect((await cluster.admin.config({ group })).get(limit)?.value).toBe(value);
    }
    const logged = warnings.filter(([, message]) => String(message).includes('group.settings.on.delete'));
    expect(logged.map(([fields]) => fields)).toEqual(
      Array(count).fill({ code: 'SB_GROUP_SETTINGS_DELETED', group: 'a', settings: { [limit]: '2' } }),
    );
  },
);
