import { createCompression } from '@streambus/kafka';
import { type LogFields, silentLogger } from '@streambus/runtime';
import { createManualClock, expectProgrammingErrors } from '@streambus/runtime/testing';
import protobuf from 'protobufjs/minimal.js';
import { describe, expect, it } from 'vitest';
import { ClientTelemetry } from './client-telemetry.ts';
import type { ClientFacts } from './subscriptions.ts';

type Settings = Readonly<Record<string, string>>;

function setUp(subscriptions: Readonly<Record<string, Settings>>, compression = createCompression()) {
  const clock = createManualClock();
  const warnings: LogFields[] = [];
  let wanted = subscriptionsOf(subscriptions);
  const telemetry = new ClientTelemetry({
    clock,
    compression,
    subscriptions: () => wanted,
    logger: { ...silentLogger, warn: (fields) => void warnings.push(fields) },
  });
  const change = (to: Readonly<Record<string, Settings>>): void => {
    wanted = subscriptionsOf(to);
  };
  return { clock, telemetry, warnings, change };
}

function subscriptionsOf(subscriptions: Readonly<Record<string, Settings>>): Map<string, ReadonlyMap<string, string>> {
  return new Map(Object.entries(subscriptions).map(([name, settings]) => [name, new Map(Object.entries(settings))]));
}

function client(id: string, more: Partial<ClientFacts> = {}): ClientFacts {
  return {
    client_instance_id: `instance of ${id}`,
    client_id: id,
    client_source_address: '10.0.0.1',
    client_software_name: 'apache-kafka-java',
    client_software_version: '4.4.0',
    client_source_port: '1234',
    ...more,
  };
}

interface Sum {
  readonly name: string;
  readonly value: number;
  readonly labels?: Readonly<Record<string, string>>;
}

/** OpenTelemetry's MetricsData with one delta counter. */
function metricsData({ name, value, labels = {} }: Sum): Uint8Array {
  const message = (field: number, write: (writer: protobuf.Writer) => void) => (writer: protobuf.Writer) => {
    write(writer.uint32((field << 3) | 2).fork());
    writer.ldelim();
  };
  const attribute = ([key, text]: [string, string]) =>
    message(7, (writer) => message(2, (any) => any.uint32(10).string(text))(writer.uint32(10).string(key)));
  const point = message(1, (writer) => {
    writer.uint32((4 << 3) | 1).double(value);
    for (const entry of Object.entries(labels)) attribute(entry)(writer);
  });
  const sum = message(7, (writer) => {
    point(writer);
    writer.uint32(16).int32(1).uint32(24).bool(true);
  });
  const metric = message(2, (writer) => sum(writer.uint32(10).string(name)));
  const writer = new protobuf.Writer();
  message(1, message(2, metric))(writer);
  return writer.finish();
}

async function scrape(telemetry: ClientTelemetry): Promise<string[]> {
  const texts = await Promise.all(
    telemetry.families().map(async (family) =>
      [...(await family.collect())].map(({ labels, value }) => {
        const pairs = family.labelNames.map((name, index) => `${name}="${labels[index]}"`);
        return `${family.name}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${value}`;
      }),
    ),
  );
  return texts.flat();
}

async function pushed(
  telemetry: ClientTelemetry,
  from: ClientFacts,
  metrics: Uint8Array,
  more: { readonly terminating?: boolean } = {},
): Promise<string | undefined> {
  const subscription = telemetry.ask(from);
  if (typeof subscription === 'string') return subscription;
  return telemetry.push(from, {
    subscriptionId: subscription.id,
    terminating: false,
    compressionType: 0,
    metrics,
    ...more,
  });
}

const name = 'org.apache.kafka.producer.record.send';
const noneDropped = 'streambus_client_telemetry_dropped_total 0';

describe('what clients push', () => {
  it('is shown with who sent it; counters add up over pushes', async () => {
    const { telemetry, clock } = setUp({ all: { metrics: '*', 'interval.ms': '1000' } });
    expect(await pushed(telemetry, client('a'), metricsData({ name, value: 5, labels: { 'node-id': '1' } }))).toBe(
      undefined,
    );
    await clock.advance(1000);
    expect(await pushed(telemetry, client('a'), metricsData({ name, value: 7, labels: { 'node-id': '1' } }))).toBe(
      undefined,
    );
    expect(await scrape(telemetry)).toEqual([
      noneDropped,
      'org_apache_kafka_producer_record_send_total{node_id="1",client_id="a",client_instance_id="instance of a"} 12',
    ]);
  });

  it('goes when a client has missed three pushes', async () => {
    const { telemetry, clock } = setUp({ all: { metrics: '*', 'interval.ms': '1000' } });
    await pushed(telemetry, client('a'), metricsData({ name, value: 5 }));
    await clock.advance(2999);
    expect(await scrape(telemetry)).toHaveLength(2);
    await clock.advance(1);
    expect(await scrape(telemetry)).toEqual([noneDropped]);
  });

  it('never takes the names of the broker, and only what was asked for', async () => {
    const { telemetry } = setUp({ some: { metrics: 'streambus.,org.apache.kafka.producer.' } });
    await pushed(telemetry, client('a'), metricsData({ name: 'streambus.connections', value: 1 }));
    await pushed(telemetry, client('b'), metricsData({ name: 'org.apache.kafka.consumer.poll', value: 1 }));
    expect(await scrape(telemetry)).toEqual([
      noneDropped,
      'client_streambus_connections_total{client_id="a",client_instance_id="instance of a"} 1',
    ]);
  });

  it('that is not metrics is refused and logged, and has no other effect', async () => {
    const { telemetry, warnings } = setUp({ all: { metrics: '*' } });
    expect(await pushed(telemetry, client('a'), Uint8Array.of(10, 200))).toBe('INVALID_RECORD');
    expect(warnings).toMatchObject([{ client: '10.0.0.1', clientId: 'a' }]);
    expect(await scrape(telemetry)).toEqual([noneDropped]);
  });

  it('that meets a bug reports it as a programming error', async () => {
    using expected = expectProgrammingErrors();
    const bug = new TypeError('a bug');
    const compression = Object.assign(createCompression(), { load: () => Promise.reject(bug) });
    const { telemetry } = setUp({ all: { metrics: '*' } }, compression);
    await pushed(telemetry, client('a'), metricsData({ name, value: 1 }));
    expect(expected.errors).toEqual([bug]);
  });

  it('is bounded: ten thousand series, the rest is counted', async () => {
    const { telemetry } = setUp({ all: { metrics: '*' } });
    for (let index = 0; index < 10_002; index += 1) {
      await pushed(telemetry, client(`client ${index}`), metricsData({ name, value: 1 }));
    }
    const lines = await scrape(telemetry);
    expect(lines).toHaveLength(10_001);
    expect(lines[0]).toBe('streambus_client_telemetry_dropped_total 2');
  });
});

describe('subscriptions', () => {
  it('of which several match give their metrics together, as often as the most frequent', () => {
    const { telemetry } = setUp({
      a: { metrics: 'one.,two.', 'interval.ms': '2000', match: 'client_id=app-.*, client_software_version=4\\..*' },
      b: { metrics: 'two.,three.', 'interval.ms': '1000' },
      c: { metrics: '*', 'interval.ms': '100', match: 'client_id=pp-1' },
    });
    expect(telemetry.ask(client('app-1'))).toMatchObject({ metrics: ['one.', 'two.', 'three.'], pushIntervalMs: 1000 });
    expect(telemetry.ask(client('app-2', { client_software_version: '3.9.0' }))).toMatchObject({
      metrics: ['two.', 'three.'],
    });
  });

  it('that change give another id to those whom it concerns', () => {
    const { telemetry, change } = setUp({ a: { metrics: 'one.' } });
    const before = telemetry.ask(client('a'));
    change({ a: { metrics: 'one.' }, b: { metrics: 'two.', match: 'client_id=b' } });
    expect(telemetry.ask(client('a'))).toEqual(before);
    change({ a: { metrics: 'one.' }, b: { metrics: 'two.', match: 'client_id=a' } });
    expect(telemetry.ask(client('a'))).not.toEqual(before);
  });

  it('with a pattern that never ends match nothing, and cost the broker little time', () => {
    const { telemetry, warnings } = setUp({ a: { metrics: 'one.', match: 'client_id=(a+)+' } });
    for (let index = 0; index < 50; index += 1) {
      expect(telemetry.ask(client(`${'a'.repeat(60)}${index}`))).toMatchObject({ metrics: [] });
    }
    expect(warnings).toMatchObject([{ pattern: '(a+)+' }]);
  });
});
