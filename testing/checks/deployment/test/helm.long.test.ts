import { copyFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { configKeys, factsOfKey } from '@streambus/settings';
import { hasProgram, makeTemporaryDirectory } from '@streambus-testing/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type ApiServer, startApiServer } from '../src/kubernetes/api-server.ts';
import {
  chart,
  checksumWithChart,
  commandWith,
  documentedValues,
  earlierManifest,
  helmOffline,
  render,
  valuesWith,
} from '../src/kubernetes/chart.ts';
import { allOf, commandOf, oneOf } from '../src/kubernetes/objects.ts';
import { outputOf } from '../src/kubernetes/output-of.ts';
import { LocalContainers } from '../src/local-containers.ts';
import { parseDocuments, repositoryPath } from '../src/repository-files.ts';
import { translate } from '../src/translation.ts';

const podOf = async (values: object) => oneOf(await render(values), 'StatefulSet').spec.template.spec;

describe.skipIf(!hasProgram('helm'))('the chart (needs helm)', () => {
  it.each([
    ['streambus.yaml', ['services', 'brokers']],
    ['podmonitor.yaml', ['monitoring']],
  ])('generates deploy/kubernetes/%s', async (name, templates) => {
    const only = templates.map((each) => `--show-only=templates/${each}.yaml`);
    const output = await helmOffline(['template', 'streambus', chart, ...only], { monitoring: { enabled: true } });
    // Versions of Helm differ in their blank lines.
    const body = output.replaceAll(/^(# Source: .*)?\n/gm, '');
    const head = `# Generated from deploy/helm/streambus: see deploy/README.md.\n# Checksum: ${checksumWithChart(body)}\n`;
    await expect(head + body).toMatchFileSnapshot(repositoryPath(`deploy/kubernetes/${name}`));
  });

  const stopped = { stopped: true, joinBroker: 0 };
  it.each([
    [{ replica: 4 }, 'replica'],
    [{ replicas: 2 }, 'replicas'],
    [{ backup: { locaton: 's3://backups' } }, 'locaton'],
    [{ backup: { location: 'file:/tmp', claimName: 'backups' } }, 'must be in /mnt/backup'],
    [{ backup: { location: 'file:/mnt/backup' } }, 'needs backup.claimName'],
    [{ config: { peers: '1@one:9093' } }, 'must not have peers'],
    [{ config: { 'authorizer.class.name': '' } }, 'authorizer.class.name'],
    [{ config: null }, 'config'],
    [{ config: { 'authorizer.class.name': null, 'ssl.client.auth': null } }, 'ACLs would not be enforced'],
    [{ external: { sourceRanges: null } }, 'sourceRanges'],
    [{ admin: { strict: '0.1' } }, 'strict'],
    [{ podLabels: { app: 'other' } }, 'must not have app'],
    [{ tls: { certManager: { enabled: true } } }, 'issuerRef.name'],
    [{ external: { enabled: true } }, 'needs external.host'],
    [{ external: { enabled: true, host: 'kafka.example' } }, 'must contain {id}'],
    [{ external: { type: 'NodePort', sourceRanges: ['192.0.2.0/24'] } }, 'cannot restrict'],
    [{ monitoring: { rules: 'rules.yml' } }, 'use --set-file'],
    [{ tls: { trustBundle: { configMapName: 'one', secretName: 'other' } } }, 'either configMapName or secretName'],
    [{ probes: { liveness: { periodSecond: 5 } } }, 'periodSecond'],
    [{ probes: { readiness: { terminationGracePeriodSeconds: 5 } } }, 'terminationGracePeriodSeconds'],
    [{ networkPolicy: { enabled: true, clients: [{}] } }, 'clients'],
    [{ joinBroker: 3 }, 'below replicas'],
    [{ joinBroker: 0, job: { command: 'recover' } }, 'needs stopped'],
    [{ stopped: true, job: { command: 'recover' } }, 'and joinBroker'],
    [{ ...stopped, job: { command: 'restore' } }, 'needs backup.location'],
    [{ ...stopped, job: { command: 'recover', until: '2h' } }, 'only to a restore'],
  ])('refuses %j', async (values, message) => {
    await expect(render(values)).rejects.toThrow(message);
  });

  it('takes a key with only comments below it as empty', async () => {
    const blank = (names: string): object => Object.fromEntries(names.split(' ').map((name) => [name, null]));
    const used = { ...valuesWith('restore'), zones: { enabled: true } };
    const external = { enabled: true, host: 'broker-{id}.kafka.example' };
    const certManager = { enabled: true, issuerRef: { name: 'ca' } };
    const withBlanks = await render({
      ...used,
      ...blank('imagePullSecrets nodeSelector tolerations extraEnv extraVolumes extraVolumeMounts'),
      ...blank('affinity priorityClassName podLabels podAnnotations'),
      external: { ...external, annotations: null },
      tls: { certManager: { ...certManager, extraDnsNames: null } },
      monitoring: { enabled: true, labels: null },
      serviceAccount: { annotations: null },
    });
    expect(withBlanks).toEqual(
      await render({ ...used, external, tls: { certManager }, monitoring: { enabled: true } }),
    );
  });

  it.each([{ 'authorizer.class.name': null }, { 'authorizer.class.name': 'none', 'ssl.client.auth': null }])(
    'accepts the settings %j, which open nothing by accident',
    async (config) => expect(await render({ config })).not.toEqual([]),
  );

  it('makes commands strict with the values of the guide, and not by an upgrade', async () => {
    const variablesWith = async (values: object) =>
      oneOf(await render(values), 'Deployment').spec.template.spec.containers[0].env;
    const strict = { name: 'STREAMBUS_STRICT', value: '0.5' };
    expect(await variablesWith(valuesWith('balance.enable'))).toContainEqual(strict);
    expect(await variablesWith({})).not.toContainEqual(strict);
  });

  it('holds updates for a healthy cluster only on request, also with the values of an earlier chart', async () => {
    const brokerOf = async (values: object) => (await podOf(values)).containers[0];
    expect(await brokerOf(valuesWith('holdUntilHealthy'))).toHaveProperty(
      'startupProbe.httpGet.path',
      '/health/cluster',
    );
    expect(await brokerOf({})).not.toHaveProperty('startupProbe');
    expect(await brokerOf({ holdUntilHealthy: null })).toEqual(await brokerOf({}));
  });

  describe('settings whose value YAML converts', () => {
    const accepts = (key: (typeof configKeys)[number], text: string) => factsOfKey(key).parse(text) !== undefined;
    const textKeys = configKeys.filter((key) => accepts(key, 'abc'));
    const words = { off: false, no: false, n: false, on: true, yes: true, y: true };

    it('get their word back', async () => {
      const cases = configKeys
        .filter((key) => !textKeys.includes(key))
        .flatMap((key) =>
          Object.entries(words).flatMap(([word, read]) => (accepts(key, word) ? { key, word, read } : [])),
        );
      expect(cases).not.toEqual([]);
      for (const { key, word, read } of cases) {
        const name = `STREAMBUS_${key.replaceAll('.', '_').toUpperCase()}`;
        expect((await podOf({ config: { [key]: read } })).containers[0].env).toContainEqual({ name, value: word });
      }
      await expect(render({ config: { 'broker.demotion.mode': true } })).rejects.toThrow('act, report and off');
    });

    it('get a warning if they take any text', async () => {
      const derived = ['data.dir', 'broker.rack', 'ssl.keystore.location', 'ssl.truststore.location'];
      const keys = textKeys.filter((key) => !derived.includes(key));
      const warned = async (config: object) => {
        const output = await helmOffline(['install', 'streambus', chart, '--dry-run=client'], { config });
        return Array.from(output.matchAll(/YAML has read (\S+)/g), ([, key]) => key);
      };
      const numbers = Object.fromEntries(
        configKeys
          .filter((key) => accepts(key, '8') && !derived.includes(key) && key !== 'node.id' && key !== 'processes')
          .map((key) => [key, 8]),
      );
      expect(await warned({ ...numbers, ...Object.fromEntries(keys.map((key) => [key, false])) })).toEqual(
        keys.toSorted(),
      );
      expect(await warned({ 'cluster.id': '0123' })).toEqual([]);
    });
  });

  it('restarts no pod for replicas or joinBroker', async () => {
    const values = valuesWith('broker-{id}');
    expect(await podOf({ ...values, replicas: 5, joinBroker: 1 })).toEqual(await podOf(values));
  });

  it.each(['StatefulSet', 'Job', 'Deployment'] as const)("lets the %s trust the cluster's CA", async (kind) => {
    const [{ env, volumeMounts }] = oneOf(await render(valuesWith('restore')), kind).spec.template.spec.containers;
    expect(env).toContainEqual({ name: 'NODE_EXTRA_CA_CERTS', value: '/etc/streambus/authority.pem' });
    expect(volumeMounts.map(({ mountPath }) => mountPath)).toContain('/etc/streambus');
  });

  it.each([
    [{ configMapName: 'cas' }, 'configMap', { name: 'cas' }, 'ca.crt'],
    [{ secretName: 'cas', key: 'all.pem' }, 'secret', { secretName: 'cas' }, 'all.pem'],
  ])('lets all pods and Prometheus trust only the bundle %j', async (trustBundle, source, reference, key) => {
    const objects = await render({ ...valuesWith('restore'), tls: { trustBundle }, monitoring: { enabled: true } });
    for (const kind of ['StatefulSet', 'Job', 'Deployment'] as const) {
      const { volumes, containers } = oneOf(objects, kind).spec.template.spec;
      const items = [{ key, path: 'authority.pem' }];
      expect(volumes).toContainEqual({ name: 'trust-bundle', [source]: { ...reference, items } });
      expect(containers[0].volumeMounts.map(({ mountPath }) => mountPath)).toContain('/etc/streambus-trust');
    }
    expect(JSON.stringify(objects)).not.toContain('/etc/streambus/authority.pem');
    const ca = { [source]: { name: 'cas', key } };
    expect(oneOf(objects, 'PodMonitor')).toHaveProperty('spec.podMetricsEndpoints.0.tlsConfig.ca', ca);
  });

  it.each([
    ['a current image', 'leader.rebalance.delay.seconds  0  default', '', '60'],
    ['a value in config', 'leader.rebalance.delay.seconds  0  default', '0', '0'],
    ['an image without that setting', 'log.level  info  default', '', 'none'],
  ])('passes the delay of a new pod for %s', async (_, settings, own, expected) => {
    await using temporary = await makeTemporaryDirectory();
    const name = 'STREAMBUS_LEADER_REBALANCE_DELAY_SECONDS';
    const image = `#!/bin/sh\nif [ "$1" = config ]; then echo ${settings}; else printenv ${name} || echo none; fi`;
    await writeFile(join(temporary.path, 'streambus'), image, { mode: 0o755 });
    const paths = ['/etc/streambus', '/var/lib/streambus'].map((path) => [path, temporary.path] as const);
    const [, ...parameters] = commandOf((await podOf({})).containers[0]).map((text) => translate(text, paths));
    const PATH = `${temporary.path}:${process.env['PATH']}`;
    const environment = { PATH, HOSTNAME: 'streambus-0', ...(own && { [name]: own }) };
    expect(await outputOf('sh', parameters, { environment })).toBe(`${expected}\n`);
  });

  it('gives a hung broker a short grace period, and configures the probes', async () => {
    expect((await podOf({})).containers[0].livenessProbe).toHaveProperty('terminationGracePeriodSeconds', 30);
    expect((await podOf(valuesWith('liveness'))).containers[0]).toMatchObject({
      livenessProbe: { timeoutSeconds: 5, failureThreshold: 6, terminationGracePeriodSeconds: 10 },
      readinessProbe: { timeoutSeconds: 5, periodSeconds: 5 },
    });
    const held = await podOf({ holdUntilHealthy: true, probes: { startup: { failureThreshold: 9 } } });
    expect(held.containers[0]).toMatchObject({ startupProbe: { periodSeconds: 5, failureThreshold: 9 } });
  });

  it('has a NetworkPolicy only on request, which admits only the listed sources', async () => {
    expect(allOf(await render({}), 'NetworkPolicy')).toEqual([]);
    const rulesOf = async (values: object) => oneOf(await render(values), 'NetworkPolicy').spec.ingress;
    const pods = (app: string) => [{ podSelector: { matchLabels: { app } } }];
    const namespace = (name: string) => [
      { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } } },
    ];
    const own = [
      { from: pods('streambus') },
      { from: pods('streambus-admin'), ports: [{ port: 9092 }, { port: 9644 }] },
    ];
    expect(await rulesOf({ networkPolicy: { enabled: true, clients: null } })).toEqual(own);
    expect(await rulesOf({ ...valuesWith('networkPolicy'), ...valuesWith('NodePort') })).toEqual([
      ...own,
      { from: namespace('shop'), ports: [{ port: 9092 }] },
      { from: namespace('observability'), ports: [{ port: 9644 }] },
      { ports: [{ port: 9094 }] },
    ]);
  });

  it("labels every object, and lets the user's labels win", async () => {
    const objects = await render(Object.assign({}, ...documentedValues), 'bus');
    for (const object of objects.filter(Boolean))
      expect(object).toMatchObject({ metadata: { labels: { 'app.kubernetes.io/instance': 'bus' } } });
    const podLabels = { 'app.kubernetes.io/name': 'kafka' };
    expect(oneOf(await render({ podLabels }), 'StatefulSet').spec.template.metadata?.labels).toMatchObject(podLabels);
  });

  it('sets the resources of the admin pod', async () => {
    const [admin] = oneOf(await render(valuesWith('ephemeral-storage')), 'Deployment').spec.template.spec.containers;
    expect(admin).toHaveProperty('resources.limits.memory', '4Gi');
  });

  it('advertises the zone, node port and names of another release, and asks cert-manager for those names', async () => {
    await using temporary = await makeTemporaryDirectory();
    const objects = await render(
      { ...valuesWith('certManager'), ...valuesWith('NodePort'), ...valuesWith('zones') },
      'bus',
    );
    const containers = await LocalContainers.create(temporary.path, []);
    const command = [
      'streambus',
      'certs',
      'create',
      '--broker',
      `0=${oneOf(objects, 'Certificate', 'bus').spec.dnsNames}`,
    ];
    expect(await containers.start({ host: 'laptop', command, mounts: {} }).ended).toMatchObject({ code: 0 });
    await writeFile(join(temporary.path, 'zone'), 'north\n');
    const [broker] = oneOf(objects, 'StatefulSet').spec.template.spec.containers;
    const { code, output } = await containers.start({
      host: 'bus-2',
      // "config" checks and prints the settings of a start.
      command: commandOf(broker).map((text) => text.replace('streambus start', 'streambus config')),
      environment: {
        ...Object.fromEntries((broker.env ?? []).map(({ name, value = '' }) => [name, value])),
        POD_NAMESPACE: 'brokers',
      },
      mounts: {
        '/tmp/zone': join(temporary.path, 'zone'),
        '/etc/streambus': join(temporary.path, 'streambus-certs/broker-0'),
        '/var/lib/streambus': join(temporary.path, 'data'),
      },
    }).ended;
    expect(code, output).toBe(0);
    expect(output).toContain('SSL://bus-2.bus.brokers.svc:9092,EXTERNAL://nodes.kafka.example:30096');
    expect(output).toMatch(/broker\.rack\W+north/);
    expect(output).not.toContain('the certificate lacks');
  });
});

/** A CRD that accepts any fields. */
function standIn(group: string, kind: string): object {
  const plural = `${kind.toLowerCase()}s`;
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope: 'Namespaced',
      names: { kind, plural },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  };
}

/** The values that only values.yaml describes. */
const otherValues = {
  imagePullSecrets: ['registry'],
  serviceAccount: { name: 'existing' },
  disruptionBudget: { enabled: false },
  nodeSelector: { pool: 'brokers' },
  tolerations: [{ key: 'dedicated', operator: 'Exists' }],
  affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference: {} }] } },
  priorityClassName: 'high',
  podLabels: { team: 'data' },
  podAnnotations: { owner: 'data' },
  extraEnv: [{ name: 'NODE_EXTRA_CA_CERTS', value: '/etc/store/ca.pem' }],
  extraVolumes: [{ name: 'store', secret: { secretName: 'store' } }],
  extraVolumeMounts: [{ name: 'store', mountPath: '/etc/store' }],
};

const tools = ['helm', 'kubectl', 'kube-apiserver', 'etcd'];

describe.skipIf(!tools.every(hasProgram))(`an API server (needs ${tools.join(', ')})`, () => {
  let server: ApiServer;
  let namespaces = 0;

  beforeAll(async () => {
    server = await startApiServer();
    const items = [
      standIn('cert-manager.io', 'Certificate'),
      standIn('monitoring.coreos.com', 'PodMonitor'),
      standIn('monitoring.coreos.com', 'PrometheusRule'),
    ];
    await server.kubectl('create --filename -', { apiVersion: 'v1', kind: 'List', items });
    await server.kubectl('wait --for condition=Established crd --all');
  });
  afterAll(() => server?.[Symbol.asyncDispose]());

  async function newNamespace() {
    const name = `brokers-${++namespaces}`;
    const labels = {
      'pod-security.kubernetes.io/enforce': 'restricted',
      'pod-security.kubernetes.io/warn': 'restricted',
    };
    await server.kubectl('create --filename -', { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels } });
    const kubectl: ApiServer['kubectl'] = (line, input) => server.kubectl(`--namespace ${name} ${line}`, input);
    const helm: ApiServer['helm'] = (line, values) => server.helm(`--namespace ${name} ${line}`, values);
    /** Runs the guide's Helm command that has an option. */
    const apply = (values: object, option = '--install') =>
      helm(commandWith(option).replace('helm ', '').replace('my-values.yaml', '-'), values);
    return { kubectl, helm, apply };
  }

  const combined: object = Object.assign({}, ...documentedValues, valuesWith('broker-{id}'), otherValues);
  it.each([{}, ...documentedValues, combined])('and helm lint accept %j', async (values) => {
    expect(await helmOffline(['lint', '--strict', chart], values)).toContain('0 chart(s) failed');
    const { kubectl, helm, apply } = await newNamespace();
    const manifest = await helm('template streambus deploy/helm/streambus --values -', values);
    await kubectl('create --dry-run=server --validate=strict --filename -', manifest);
    const output = await apply(values);
    expect(output).toContain('STATUS: deployed');
    expect(output).not.toContain('\nwarning: ');
    // Load balancers take random node ports, which a later example may ask for.
    if ('external' in values) await helm('uninstall streambus');
  });

  it('refuses a pod that the restricted policy forbids', async () => {
    const { kubectl } = await newNamespace();
    const manifest = await helmOffline(['template', 'streambus', chart], { podSecurityContext: { runAsUser: 0 } });
    await expect(kubectl('create --dry-run=server --filename -', manifest)).rejects.toThrow('violate PodSecurity');
  });

  it('stores the alerts and the dashboard', async () => {
    const { kubectl, apply } = await newNamespace();
    await apply({});
    await apply(valuesWith('monitoring'), '--set-file');
    const read = (path: string) => readFile(repositoryPath(`deploy/${path}`), 'utf8');
    const rules = await kubectl('get prometheusrule/streambus --output jsonpath={.spec}');
    expect([JSON.parse(rules)]).toEqual(parseDocuments(await read('prometheus/streambus.rules.yml')));
    const dashboard = await kubectl('get configmap/streambus-dashboard --output jsonpath={.data.*}');
    expect(JSON.parse(dashboard)).toEqual(JSON.parse(await read('grafana/streambus.json')));
  });

  it.each(['kubectl', 'helm'])('lets %s update the objects of 0.3.0 in place', async (tool) => {
    const { kubectl, helm, apply } = await newNamespace();
    await kubectl(`apply --filename ${earlierManifest}`);
    const uids = () => kubectl(`get --filename ${earlierManifest} --output jsonpath={..uid}`);
    const before = await uids();
    if (tool === 'kubectl') await kubectl('apply --filename deploy/kubernetes');
    else {
      await apply({}, '--take-ownership');
      await apply({ image: 'registry.example/streambus:2', replicas: 4, config: { 'super.users': 'User:CN=ann' } });
      await helm('rollback streambus');
    }
    expect(await uids()).toBe(before);
    expect(await kubectl('get configmaps --output name')).not.toContain('streambus-identity');
    const stored = oneOf([JSON.parse(await kubectl('get statefulset/streambus --output json'))], 'StatefulSet');
    expect(stored.spec.template.spec).toMatchObject(await podOf({}));
  });

  it('starts a job only without brokers, repeats it, and keeps the restored claim and joinBroker', async () => {
    const { kubectl, helm, apply } = await newNamespace();
    const restore = valuesWith('restore');
    await apply({});
    const { spec } = oneOf(await render({}), 'Deployment').spec.template;
    await kubectl('create --filename -', { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'streambus-1' }, spec });
    await expect(apply(restore)).rejects.toThrow('pod streambus-1 still exists');
    await kubectl('delete pod/streambus-1');
    await apply(restore);
    const claim = () => kubectl('get pvc/data-streambus-0 --output jsonpath={.metadata.uid}');
    const created = await claim();
    await apply({ ...restore, job: { command: 'restore', acceptLoss: true } });
    expect(await kubectl('get jobs --output name')).toBe('job.batch/streambus-restore-3\n');
    expect(await kubectl('get statefulset/streambus --output jsonpath={.spec.replicas}')).toBe('0');
    await expect(apply({ stopped: false })).rejects.toThrow('keep joinBroker: 0');
    await apply({ joinBroker: 0 });
    await helm('uninstall streambus');
    expect(await claim()).toBe(created);
  });

  it('keeps joinBroker through rollbacks and installations, as long as a volume exists', async () => {
    const { kubectl, helm, apply } = await newNamespace();
    const joinBroker = () =>
      kubectl('get configmap/streambus-membership --ignore-not-found --output jsonpath={.data.*}');
    await apply({});
    await apply(valuesWith('restore'));
    await apply({ joinBroker: 0 });
    for (const command of ['rollback streambus 1', 'rollback streambus 3', 'uninstall streambus']) {
      await helm(command);
      expect(await joinBroker()).toBe('0');
    }
    await expect(apply({})).rejects.toThrow('keep joinBroker: 0');
    await apply({ joinBroker: 1 });
    expect(await joinBroker()).toBe('1');
    await helm('uninstall streambus');
    await kubectl('delete pvc/data-streambus-0');
    await apply({});
    expect(await joinBroker()).toBe('');
  });

  it('repeats a job for an upgrade, but not for a rollback', async () => {
    await using temporary = await makeTemporaryDirectory();
    await writeFile(join(temporary.path, 'streambus'), '#!/bin/sh\necho "$@"', { mode: 0o755 });
    const { kubectl, helm, apply } = await newNamespace();
    async function runJob(): Promise<string> {
      const { items } = JSON.parse(await kubectl('get jobs,configmaps --output json')) as { items: unknown[] };
      const [container] = oneOf(items, 'Job').spec.template.spec.containers;
      const environment: Record<string, string> = { PATH: temporary.path };
      for (const { name, valueFrom: { configMapKeyRef: ref } = {} } of container.env ?? [])
        if (ref !== undefined) environment[name] = oneOf(items, 'ConfigMap', ref.name).data[ref.key] ?? '';
      return outputOf('/bin/sh', commandOf(container).slice(1), { environment });
    }
    await apply(valuesWith('recover'));
    await apply({ joinBroker: 2 });
    await helm('rollback streambus');
    await expect(runJob()).rejects.toThrow('a rollback does not repeat a job');
    await apply(valuesWith('recover'));
    expect(await runJob()).toBe('cluster recover --data-dir=/var/lib/streambus\n');
  });

  it('starts no job on a claim that is being deleted', async () => {
    const { kubectl, apply } = await newNamespace();
    await apply(valuesWith('restore'));
    await kubectl('patch pvc/data-streambus-0 --patch {"metadata":{"finalizers":["kubernetes.io/pvc-protection"]}}');
    await kubectl('delete pvc/data-streambus-0 --wait=false');
    await expect(apply(valuesWith('restore'))).rejects.toThrow('is still being deleted');
  });

  it('gives releases of one name their own cluster ids, and keeps them', async () => {
    const [one, other] = [await newNamespace(), await newNamespace()];
    const read = 'get configmap/streambus-identity --output jsonpath={.data.clusterId}';
    for (const { apply } of [one, other]) await apply({});
    const id = await one.kubectl(read);
    expect(await other.kubectl(read)).not.toBe(id);
    await one.kubectl('create configmap kube-root-ca.crt --from-literal ca.crt=another');
    await one.apply({ replicas: 4 });
    expect(await one.kubectl(read)).toBe(id);
    await one.helm('uninstall streambus');
    await one.apply({});
    expect(await one.kubectl(read)).not.toBe(id);
  });

  it('derives the same cluster id whether or not the namespace exists', async () => {
    const install = 'install streambus deploy/helm/streambus --namespace created --create-namespace';
    const read = 'get configmap/streambus-identity --namespace created --output jsonpath={.data.clusterId}';
    await server.helm(install);
    const id = await server.kubectl(read);
    await server.helm('uninstall streambus --namespace created');
    await server.kubectl(`create configmap kube-root-ca.crt --namespace created --from-file ca.crt=${server.caFile}`);
    await server.helm(install);
    expect(await server.kubectl(read)).toBe(id);
  });

  it('upgrades a release of 0.4.0 with --reuse-values, and keeps its cluster id', async () => {
    await using temporary = await makeTemporaryDirectory();
    const archive = join(temporary.path, 'chart.tgz');
    const earlier = ['archive', '--prefix=streambus/', `--output=${archive}`, '9bc1b9cc5:deploy/helm/streambus'];
    await outputOf('git', earlier, { cwd: repositoryPath('') });
    const { kubectl, helm } = await newNamespace();
    const read = 'get configmap/streambus-identity --output jsonpath={.data.clusterId}';
    await helm(`install streambus ${archive} --set monitoring.enabled=true`);
    const id = await kubectl(read);
    const upgrade = 'upgrade streambus deploy/helm/streambus --reuse-values';
    const stored = async () => JSON.parse(await kubectl('get statefulset/streambus --output json')).spec.template.spec;
    await helm(upgrade);
    expect(await stored()).toMatchObject(await podOf({}));
    await helm(`${upgrade} --set tls.trustBundle.configMapName=cas,networkPolicy.enabled=true`);
    expect(await stored()).toMatchObject(await podOf({ tls: { trustBundle: { configMapName: 'cas' } } }));
    await helm('rollback streambus 1');
    expect(await kubectl(read)).toBe(id);
  });

  it('warns of values that are probably mistakes', async () => {
    const { apply } = await newNamespace();
    const output = await apply({
      resources: { requests: { memory: '256Mi' }, limits: { memory: '256Mi' } },
      config: { 'super.users': 'User:CN=administrator' },
      backup: { secretName: 'bucket' },
      tls: { certManager: { enabled: true, issuerRef: { name: 'ca' } } },
      monitoring: { enabled: true },
      networkPolicy: { enabled: true },
    });
    expect(output).toMatch(
      /below 1Gi.*lacks User:CN=admin.*has no backup.*without tls.trustBundle.*Prometheus cannot reach/s,
    );
  });

  it('warns of values that have no effect', async () => {
    const { apply } = await newNamespace();
    const output = await apply({
      config: { 'default.replication.factor': 5 },
      tls: { certManager: { issuerRef: { name: 'ca' } } },
      networkPolicy: { clients: [{ podSelector: {} }] },
    });
    expect(output).toMatch(/issuerRef has no effect.*networkPolicy.enabled is false.*exceeds replicas/s);
  });

  it('tells the init container its zone, with the permissions that the chart grants', async () => {
    await using temporary = await makeTemporaryDirectory();
    const { kubectl, apply } = await newNamespace();
    await apply(valuesWith('zones'));
    const { initContainers = [], serviceAccountName } = await podOf(valuesWith('zones'));
    await writeFile(join(temporary.path, 'token'), await kubectl(`create token ${serviceAccountName}`));
    await copyFile(server.caFile, join(temporary.path, 'ca.crt'));
    const local = (text: string) =>
      translate(text, [
        ['kubernetes.default.svc', server.address],
        ['/var/run/api', temporary.path],
        ['/tmp', temporary.path],
      ]);
    const [, ...parameters] = initContainers.flatMap(commandOf).map(local);
    expect(parameters.join()).toContain(`https://${server.address}/`);
    const variables = initContainers.flatMap(({ env = [] }) => env);
    const environment = Object.fromEntries(variables.map(({ name, value = 'one' }) => [name, local(value)]));
    const run = () => outputOf(process.execPath, parameters, { environment });

    await kubectl('create --filename -', { apiVersion: 'v1', kind: 'Node', metadata: { name: 'one' } });
    await expect(run()).rejects.toThrow('node one has no label topology.kubernetes.io/zone');
    await kubectl('label node/one topology.kubernetes.io/zone=north');
    await run();
    expect(await readFile(join(temporary.path, 'zone'), 'utf8')).toBe('north\n');
  });
});
