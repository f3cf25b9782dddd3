import { connect } from '@streambus/client';
import { useBroker } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { expect, it } from 'vitest';

const { run } = useBroker({ config: { schemaRegistry: false } });

it('a mirror copies the topics of every --topics', async () => {
  await using source = await startBroker();
  await using from = connect(source.bootstrap);
  await Promise.all(['one', 'two'].map((topic) => from.send(topic, { value: topic })));
  const created = await run(`mirror create old --from ${source.bootstrap} --topics one --topics two`);
  expect(created).toMatchObject({ code: 0 });
  await expect.poll(async () => (await run('mirror stop old')).code).toBe(0);
  expect((await run('topics list')).stdout).toMatch(/^one .*\ntwo /m);
});

it.each([
  ['cluster reassign --off 9 --off 1', 1, 'unknown broker 9'],
  ['quotas add --client-id a --client-id b --producer-byte-rate 1', 2, 'can be given only once'],
  ['queues empty mails --state failed --state delayed', 2, 'can be given only once'],
  ['consume absent --partition 0 --partition 1', 2, 'can be given only once'],
  ['acls add User: --deny read --topic orders', 2, 'the user name is empty'],
  ['acls add bob --deny read --topic payroll*', 2, 'no topic can match the literal name "payroll*"'],
  ['acls add bob --deny read --topic a,b', 2, 'no topic can match'],
  ['acls add bob --deny read --topic * --prefixed', 2, 'no topic can match the prefixed name "*"'],
  ['acls add bob --deny read --topic * --host db.example', 2, 'no client can match the host "db.example"'],
  ['topics create wide --replicas 2', 1, 'drained'],
  ['schemas list', 1, 'schema.registry'],
])('%s fails', async (line, code, text) => {
  expect(await run(line)).toMatchObject({ code, stderr: expect.stringContaining(text) });
});
