import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { hasProgram, makeTemporaryDirectory, runProgram } from '@streambus-testing/harness';
import { describe, expect, it } from 'vitest';

describe.skipIf(!hasProgram('promtool'))('with promtool, which is not on every machine', () => {
  it.each([
    ['rules', 'streambus.rules.yml'],
    ['config', 'prometheus.yml', '--syntax-only'],
  ])('the %s in deploy/prometheus/%s can be used', async (subject, name, ...options) => {
    const path = fileURLToPath(new URL(`../../../../deploy/prometheus/${name}`, import.meta.url));
    const { code, stderr } = await runProgram('promtool', ['check', subject, ...options, path]);
    expect([code, stderr]).toEqual([0, '']);
  });

  it('a critical alert fires when no broker responds, and when none is discovered', async () => {
    await using temporary = await makeTemporaryDirectory();
    const testOf = (targets: readonly string[], alerts: number) => ({
      interval: '1m',
      input_series: targets.map((values, id) => ({ series: `up{job="streambus",instance="${id}"}`, values })),
      promql_expr_test: [
        {
          expr: 'count(ALERTS{severity="critical",alertstate="firing"}) or vector(0)',
          eval_time: '3m',
          exp_samples: [{ labels: '{}', value: alerts }],
        },
      ],
    });
    const [up, down] = ['1 1 1 1', '0 0 0 0'];
    const rules = fileURLToPath(new URL('../../../../deploy/prometheus/streambus.rules.yml', import.meta.url));
    const tests = [testOf([up, down], 0), testOf([down, down], 1), testOf([], 1)];
    const path = join(temporary.path, 'tests.yml');
    await writeFile(path, JSON.stringify({ rule_files: [rules], tests }));
    const { code, stderr } = await runProgram('promtool', ['test', 'rules', path]);
    expect([code, stderr]).toEqual([0, '']);
  });
});
