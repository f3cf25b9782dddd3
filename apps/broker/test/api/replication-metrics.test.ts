import { createTopic, fresh, given, produceValues, useCluster } from '@streambus-testing/broker';
import { expect, it, vi } from 'vitest';
import { waitOptions } from '../wait-options.ts';

const { ids, client, broker, leadersOf } = useCluster(3, { adminListen: { host: '127.0.0.1', port: 0 } });

/** What a broker shows to Prometheus, by name and labels. */
async function metricsOf(id: number): Promise<Readonly<Record<string, number>>> {
  const { host, port } = given(broker(id).adminAddress);
  const text = await (await fetch(`http://${host}:${port}/metrics`)).text();
  const samples = [...text.matchAll(/^(streambus_\S+) (\S+)$/gm)];
  return Object.fromEntries(samples.map(([, name = '', value]) => [name, Number(value)]));
}

it('three brokers show what they are to each other, and what became of it when one is gone', async () => {
  const [copied, alone] = [fresh('copied'), fresh('alone')];
  await createTopic(client(1), copied, 3, {}, 3);
  await createTopic(client(1), alone, 3);
  const leaders = await leadersOf(copied, 1);
  const ofFirst = given(leaders[0]);
  await vi.waitFor(() => produceValues(client(ofFirst), copied, ['a', 'b']), waitOptions);
  const [leader, ...others] = await Promise.all([ofFirst, ...ids.filter((id) => id !== ofFirst)].map(metricsOf));
  expect(leader).toMatchObject({
    'streambus_cluster_brokers{status="active"}': 3,
    streambus_cluster_offline_partitions: 0,
    streambus_cluster_under_replicated_partitions: 0,
    streambus_fetch_sessions: 2,
    streambus_high_watermark_age_seconds: 0,
  });
  for (const other of others) {
    expect(other[`streambus_peer_connected{peer="${ofFirst}"}`]).toBe(1);
    expect(other[`streambus_replication_received_bytes_total{leader="${ofFirst}"}`]).toBeGreaterThan(0);
  }

  await broker(3).close();
  await vi.waitFor(async () => {
    const shown = await Promise.all([metricsOf(1), metricsOf(2)]);
    const sumOf = (name: string): number => shown.reduce((sum, metrics) => sum + (metrics[name] ?? 0), 0);
    expect(sumOf('streambus_active_controller')).toBe(1);
    expect(sumOf('streambus_leader_elections_total{cause="broker_drained"}')).toBe(1);
    expect(sumOf('streambus_isr_shrinks_total')).toBe(3);
    for (const metrics of shown) {
      expect(metrics).toMatchObject({
        'streambus_cluster_brokers{status="fenced"}': 1,
        'streambus_peer_connected{peer="3"}': 0,
        streambus_cluster_offline_partitions: 1,
        streambus_cluster_under_replicated_partitions: 4,
      });
    }
  }, waitOptions);
});
