import { useCluster } from '@streambus-testing/broker';
import { describe, expect, it, vi } from 'vitest';

const polling = { timeout: 30_000, interval: 200 };
const adminListen = { host: '127.0.0.1', port: 0 };

describe('three brokers', () => {
  const { broker, run } = useCluster(
    3,
    {
      authorizerClassName: 'StandardAuthorizer',
      allowEveryoneIfNoAclFound: true,
      defaultReplicationFactor: 3,
      minInsyncReplicas: 2,
      adminListen,
    },
    { idsFromZero: true },
  );
  const canStop = async (line: string) => {
    const { code, stdout } = await run(`cluster can-stop ${line} --json`);
    return { code, ...JSON.parse(stdout) };
  };
  const health = async (id: number) => {
    const response = await fetch(`http://127.0.0.1:${broker(id).adminAddress?.port}/health/stop`);
    return { code: response.status, ...((await response.json()) as object) };
  };

  it('lets a broker of a healthy cluster stop, and refuses an unknown id', async () => {
    await run('topics create orders --partitions 3 --replicas 3');
    await run('consume orders --group readers --from-beginning --exit-on-end');
    expect(await run('cluster can-stop 1')).toMatchObject({ code: 0, stdout: 'broker 1 can stop\n' });
    await expect.poll(() => health(1), polling).toEqual({ code: 200, status: 'healthy', problems: [] });
    expect(await run('cluster can-stop 7')).toMatchObject({ code: 2, stderr: expect.stringContaining('are 0, 1, 2') });
  });

  it('does not wait for what waiting cannot change, and can accept it', async () => {
    await run('topics create single --partitions 3 --replicas 1');
    await run('topics create pair --partitions 3 --replicas 2');
    const permanent = [
      { kind: 'single_replica', partitions: [expect.stringMatching(/^single-/)] },
      { kind: 'too_few_replicas' },
    ];
    expect(await canStop('1 --timeout 1h')).toMatchObject({ code: 3, canStop: false, obstacles: permanent });
    expect(await canStop('1 --accept-unavailable')).toMatchObject({ code: 0, canStop: true, accepted: permanent });
    await expect.poll(() => health(1), polling).toMatchObject({ code: 200, risks: { length: 2 } });
    await run('topics delete single pair --yes');
  });

  it.each([
    ['--deny all --topic orders', 'may not describe'],
    ['--allow describe --topic orders', 'describeConfigs'],
  ])('reports no success to a user with %s', async (rule, text) => {
    expect(await run(`acls add ANONYMOUS ${rule}`)).toMatchObject({ code: 0 });
    await vi.waitUntil(async () => (await canStop('1 --timeout 0')).code !== 0, polling);
    expect(await canStop('1 --timeout 1h --accept-unavailable')).toMatchObject({
      code: 1,
      obstacles: [{ kind: 'unknown', summary: expect.stringContaining(text) }],
    });
    expect(await run('acls remove ANONYMOUS')).toMatchObject({ code: 0 });
    await vi.waitUntil(async () => (await canStop('1 --timeout 0')).code === 0, polling);
  });

  it('lets a demoted broker stop, and waits for it before another does', async () => {
    expect(await run('cluster demote 2')).toMatchObject({ code: 0 });
    await expect
      .poll(() => canStop('1 --timeout 0'), polling)
      .toMatchObject({ code: 1, obstacles: [{ kind: 'not_in_sync', brokers: [2] }] });
    expect(await canStop('2')).toMatchObject({ code: 0 });
    const waiting = canStop('1');
    await run('cluster resume 2');
    expect(await waiting).toMatchObject({ code: 0 });
  });

  it('names the voter and the partitions that need a broker while another is down', async () => {
    await broker(2).close();
    const partitions = expect.arrayContaining(['orders-0', '__consumer_offsets-0']);
    await expect
      .poll(() => canStop('1 --timeout 0 --accept-unavailable'), polling)
      .toMatchObject({
        code: 1,
        obstacles: [
          { kind: 'quorum', brokers: [2] },
          { kind: 'not_in_sync', brokers: [2], partitions },
        ],
      });
    expect(await health(1)).toMatchObject({
      code: 503,
      problems: [expect.stringContaining('voter 2'), expect.anything()],
    });
    await expect.poll(() => canStop('2'), polling).toMatchObject({ code: 0, isDown: true });
  });

  it('cannot tell without a controller', async () => {
    await broker(1).close();
    expect(await canStop('0 --timeout 0 --accept-unavailable')).toMatchObject({ code: 1, canStop: false });
    await expect
      .poll(() => health(0), polling)
      .toMatchObject({ code: 503, problems: [expect.stringContaining('no contact')] });
  });
});

describe('one broker', () => {
  const { run } = useCluster(
    1,
    { authorizerClassName: 'StandardAuthorizer', allowEveryoneIfNoAclFound: true },
    { idsFromZero: true },
  );

  it('stops only if the outage is accepted', async () => {
    expect(await run('cluster can-stop 0')).toMatchObject({
      code: 3,
      stderr: expect.stringContaining('three machines'),
    });
    expect(await run('cluster can-stop 0 --accept-unavailable')).toMatchObject({ code: 0 });
  });

  it('does not wait for a permission on the cluster', async () => {
    await run('acls add ANONYMOUS --deny describe --cluster');
    expect(await run('cluster can-stop 0 --accept-unavailable --timeout 1h')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('other credentials'),
    });
  });
});

describe('brokers with leader.rebalance.delay.seconds', () => {
  const { ids, broker, run } = useCluster(3, { leaderRebalanceDelaySeconds: 3600, adminListen });

  it('report the delay of their successors, and can stop all the same', async () => {
    const [id = 1] = ids;
    await run('topics create orders --partitions 3 --replicas 3');
    const health = async () => (await fetch(`http://127.0.0.1:${broker(id).adminAddress?.port}/health/stop`)).json();
    await expect.poll(health, polling).toMatchObject({ status: 'healthy', delaySeconds: expect.any(Number) });
    expect(await run(`cluster can-stop ${id}`)).toMatchObject({ code: 0 });
  });
});
