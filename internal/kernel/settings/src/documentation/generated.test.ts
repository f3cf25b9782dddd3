import { readFileSync } from 'node:fs';
import { topicConfigs } from '@streambus/metadata';
import { describe, expect, it } from 'vitest';
import { propertiesLayer } from '../files/properties-layer.ts';
import { matchesName, settingsWithoutCounterpart } from '../registry/kafka-differences.ts';
import { configKeys, factsOfKey, isConfigKey, replacementOf } from '../registry/settings.ts';
import { documentConfiguration } from './configuration.ts';
import { documentKafkaSettings } from './kafka-settings.ts';
import { withTable } from './markdown.ts';
import { topicExplanations } from './topic-explanations.ts';
import { documentTopicSettings } from './topic-settings.ts';

const root = '../../../../..';
const read = (path: string): string => readFileSync(new URL(`${root}/${path}`, import.meta.url), 'utf8');

describe('generated documentation (npm test -- --project @streambus/settings -u updates it)', () => {
  it.each([
    ['docs/reference/broker-settings.md', documentConfiguration],
    ['docs/reference/topic-settings.md', documentTopicSettings],
    ['docs/guides/from-kafka.md', (page: string) => withTable(page, 'Settings', documentKafkaSettings())],
  ] as const)('%s is up to date', async (path, document) => {
    await expect(document(read(path))).toMatchFileSnapshot(`${root}/${path}`);
  });

  it('explains only topic settings that exist', () => {
    expect(Object.keys(topicExplanations).filter((name) => !topicConfigs.has(name))).toEqual([]);
  });
});

describe('the settings of Apache Kafka 4.4', () => {
  const recording = read('testing/checks/conformance/recordings/kafka/data/describe-configs-broker-all.txt');
  const found = recording.matchAll(
    /"name": "([^"]+)",\s*"value": "?([^",]*)"?,\s*"readOnly": \w+,\s*"configSource": (\d)/g,
  );
  const settings = Array.from(found, ([, name = '', value = '', source]) => ({
    name,
    value,
    isDefault: source === '5',
  }));

  it('are settings of StreamBus, or the documentation says why not', () => {
    expect(settings.length).toBeGreaterThan(300);
    const isExplained = (name: string): boolean =>
      settingsWithoutCounterpart.some(({ names }) => names.some((pattern) => matchesName(pattern, name)));
    const unexplained = settings.filter(
      ({ name }) => !isConfigKey(name) && replacementOf(name) === undefined && !isExplained(name),
    );
    // It can only be set at runtime.
    expect(unexplained.map(({ name }) => name)).toEqual(['unclean.leader.election.enable']);
    expect(configKeys.filter(isExplained)).toEqual([]);
  });

  it('are not taken for misspelled ones, nor are those of earlier versions and plugins', () => {
    const others = ['port', 'host.name', 'advertised.host.name', 'advertised.port', 'confluent.support.metrics.enable'];
    const lines = [...settings.map(({ name }) => name), ...others].map((name) => `${name}=`);
    expect(propertiesLayer('server.properties', lines.join('\n')).kind).toBe('file');
  });

  it('have the defaults that the documentation gives them', () => {
    const compared = settings.flatMap(({ name, value, isDefault }) => {
      if (!isConfigKey(name) || !isDefault || value === 'null' || value.includes('E')) return [];
      const { defaultText, kafkaDefault = defaultText } = factsOfKey(name);
      return [{ name, value, documented: kafkaDefault }];
    });
    expect(compared.length).toBeGreaterThan(30);
    expect(compared.filter(({ value, documented }) => value !== documented)).toEqual([]);
  });
});
