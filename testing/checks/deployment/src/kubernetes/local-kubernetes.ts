import { chmod, chown, mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { isIPv6 } from 'node:net';
import { join } from 'node:path';
import { vi } from 'vitest';
import type { Started } from '../watch-process.ts';
import { allOf, commandOf, oneOf, type PodTemplate, type Strings, type Variable, type Volume } from './objects.ts';
import { type NetworkOptions, PodNetwork } from './pod-network.ts';

const fsGroup = 1000;

export interface Pod extends AsyncDisposable {
  readonly ip: string;
  readonly template: PodTemplate;
  /** Starts a command in its container: by default, the container's own. */
  start(command?: readonly string[]): Started;
  /** Runs a shell command, and returns its output. @throws Error if it fails */
  exec(line: string): Promise<string>;
  /** Updates its secrets and ConfigMaps, which each kubelet does at its own time. */
  syncVolumes(): Promise<void>;
}

export interface ClusterOptions extends NetworkOptions {
  /** Further environment variables of the brokers. */
  readonly variables: readonly Variable[];
}

/**
 * Does for the objects of the namespace `brokers` what the StatefulSet controller, a kubelet and the cluster DNS would.
 * Commands, paths, ports and names stay exactly as they were rendered.
 */
export class LocalKubernetes implements AsyncDisposable {
  readonly #directory: string;
  readonly #network: PodNetwork;
  readonly #pods = new Map<string, Pod>();
  readonly #brokers = new Map<number, { readonly pod: Pod; readonly process: Started }>();
  readonly #secrets = new Map<string, Strings>();
  readonly #variables: readonly Variable[];
  #objects: readonly unknown[] = [];

  constructor(directory: string, options: ClusterOptions) {
    this.#directory = directory;
    this.#network = new PodNetwork(directory, options);
    this.#variables = options.variables;
  }

  /** Replaces the objects. Running pods keep their templates. */
  async apply(objects: readonly unknown[]): Promise<void> {
    this.#objects = objects;
    for (const { metadata } of allOf(objects, 'PersistentVolumeClaim')) await this.createClaim(metadata.name);
  }

  /** Running pods keep their files until {@link Pod.syncVolumes}. */
  setSecret(name: string, files: Strings): void {
    this.#secrets.set(name, files);
  }

  get pods(): ReadonlyMap<string, Pod> {
    return this.#pods;
  }

  /** Resolves when one of the running brokers has logged such a line. */
  logged(pattern: RegExp): Promise<string> {
    return Promise.any([...this.#brokers.values()].map(({ process }) => process.line(pattern)));
  }

  /** Creates a volume like an empty ext4 file system, unless it exists. */
  async createClaim(name: string): Promise<void> {
    const path = join(this.#directory, 'claims', name);
    await mkdir(join(path, 'lost+found'), { recursive: true });
    await share(path, 0o2775);
  }

  /** Kills brokers, and deletes their volumes. */
  async lose(...ids: readonly number[]): Promise<void> {
    await this.kill(...ids);
    for (const id of ids) await rm(join(this.#directory, 'claims', `data-streambus-${id}`), { recursive: true });
  }

  async kill(...ids: readonly number[]): Promise<void> {
    await Promise.all(ids.map((id) => this.#brokers.get(id)?.pod[Symbol.asyncDispose]()));
    for (const id of ids) this.#brokers.delete(id);
  }

  /** Stops a broker as the deletion of its pod does, and returns its log. */
  async stop(id: number): Promise<string> {
    const broker = this.#brokers.get(id);
    const hook = broker?.pod.template.spec.containers[0].lifecycle?.preStop.exec.command;
    if (broker === undefined || hook === undefined) throw new Error(`broker ${id} has no pod with a preStop hook`);
    const output = await successOf(broker.pod.start(hook));
    if (output !== '') throw new Error(`the preStop hook of broker ${id}: ${output}`);
    await broker.process.stop();
    await this.kill(id);
    return successOf(broker.process);
  }

  /** Starts the missing pods of the StatefulSet, and waits for their probes. */
  async reconcile(): Promise<void> {
    const ids = Array.from({ length: oneOf(this.#objects, 'StatefulSet').spec.replicas }, (_, id) => id);
    await Promise.all(ids.filter((id) => !this.#brokers.has(id)).map((id) => this.startBroker(id)));
  }

  /** @throws Error with its log, if it exits before it is ready */
  async startBroker(id: number): Promise<void> {
    const { metadata, spec } = oneOf(this.#objects, 'StatefulSet');
    const name = `${metadata.name}-${id}`;
    const volumes = [...spec.template.spec.volumes];
    for (const claim of spec.volumeClaimTemplates) {
      const claimName = `${claim.metadata.name}-${name}`;
      await this.createClaim(claimName);
      volumes.push({ name: claim.metadata.name, persistentVolumeClaim: { claimName } });
    }
    const [broker] = spec.template.spec.containers;
    const containers = [{ ...broker, env: [...(broker.env ?? []), ...this.#variables] }] as const;
    const pod = await this.createPod(name, {
      metadata: { labels: { ...spec.template.metadata?.labels, 'statefulset.kubernetes.io/pod-name': name } },
      spec: { ...spec.template.spec, subdomain: spec.serviceName, containers, volumes },
    });
    const process = pod.start();
    this.#brokers.set(id, { pod, process });
    await process.line(/^streambus ready /m);
    const [{ livenessProbe, readinessProbe, ports }] = pod.template.spec.containers;
    for (const probe of [livenessProbe?.httpGet, readinessProbe?.httpGet]) {
      const port = ports?.find((each) => each.name === probe?.port)?.containerPort;
      const url = `${probe?.scheme}://${isIPv6(pod.ip) ? `[${pod.ip}]` : pod.ip}:${port}${probe?.path}`;
      await vi.waitFor(() => this.#network.probe(url), { timeout: 60_000, interval: 500 });
    }
  }

  async runJob(): Started['ended'] {
    await using pod = await this.createPod('job', oneOf(this.#objects, 'Job').spec.template);
    return await pod.start().ended;
  }

  /** @param namespace - null for a machine outside Kubernetes, which lacks the cluster's search domains */
  async createPod(name: string, template: PodTemplate, namespace: string | null = 'brokers'): Promise<Pod> {
    const { containers, volumes, securityContext } = template.spec;
    const [container] = containers;
    const mounts = await Promise.all(
      container.volumeMounts.map(async ({ name: wanted, mountPath, readOnly = false }) => {
        const volume = volumes.find((each) => each.name === wanted);
        if (volume === undefined) throw new Error(`pod ${name} has no volume ${wanted}`);
        return { from: await this.#provide(volume), to: mountPath, readOnly, volume };
      }),
    );
    const sandbox = await this.#network.addSandbox({
      search: namespace === null ? 'example' : `${namespace}.svc.cluster.local svc.cluster.local cluster.local`,
      user: `${securityContext.runAsUser}:${securityContext.runAsGroup}`,
      mounts,
    });
    const variables = (container.env ?? []).map((each) => [each.name, this.#resolve(each, sandbox.ip)] as const);
    const environment = {
      HOSTNAME: name,
      HOME: '/home/node',
      NODE_COMPILE_CACHE: '/tmp/node-compile-cache',
      ...Object.fromEntries(variables),
    };
    const pod: Pod = {
      ip: sandbox.ip,
      template,
      start: (command = commandOf(container)) => sandbox.start(command, environment),
      exec: (line) => successOf(pod.start(['sh', '-ec', line])),
      syncVolumes: async () => {
        for (const { volume, from } of mounts) await this.#project(volume, from);
      },
      [Symbol.asyncDispose]: async () => {
        await sandbox[Symbol.asyncDispose]();
        this.#pods.delete(name);
        this.#publish();
      },
    };
    this.#pods.set(name, pod);
    this.#publish();
    return pod;
  }

  #resolve({ name, value, valueFrom: { fieldRef, configMapKeyRef: ref } = {} }: Variable, ip: string): string {
    if (fieldRef?.fieldPath === 'status.podIP') return ip;
    if (fieldRef?.fieldPath === 'metadata.namespace') return 'brokers';
    if (ref?.optional && allOf(this.#objects, 'ConfigMap').every(({ metadata }) => metadata.name !== ref.name))
      return '';
    const found = ref === undefined ? value : oneOf(this.#objects, 'ConfigMap', ref.name).data[ref.key];
    if (found === undefined) throw new Error(`${name} has no value`);
    return found;
  }

  async #provide(volume: Volume): Promise<string> {
    const { persistentVolumeClaim: claim } = volume;
    if (claim !== undefined) return join(this.#directory, 'claims', claim.claimName);
    const path = await mkdtemp(join(this.#directory, 'volume-'));
    await share(path, volume.secret === undefined ? 0o2777 : 0o755);
    await this.#project(volume, path);
    return path;
  }

  /** Writes the current files of a secret or ConfigMap, each atomically. */
  async #project({ name, secret, configMap }: Volume, directory: string): Promise<void> {
    const source = secret ?? configMap;
    if (source === undefined) return;
    const files =
      'secretName' in source
        ? this.#secrets.get(source.secretName)
        : oneOf(this.#objects, 'ConfigMap', source.name).data;
    if (files === undefined) throw new Error(`volume ${name} has no secret`);
    for (const { key, path } of source.items ?? Object.keys(files).map((each) => ({ key: each, path: each }))) {
      const text = files[key];
      if (text === undefined) throw new Error(`the source of volume ${name} has no key ${key}`);
      const next = join(directory, '..next');
      await writeFile(next, text);
      await share(next, 0o440);
      await rename(next, join(directory, path));
    }
  }

  #publish(): void {
    const records: [string, string][] = [];
    // Readiness is not tracked, so other services get no records.
    const services = allOf(this.#objects, 'Service').filter(({ spec }) => spec.publishNotReadyAddresses);
    for (const { metadata, spec } of services) {
      const domain = `${metadata.name}.brokers.svc.cluster.local`;
      const external = metadata.annotations?.['external-dns.alpha.kubernetes.io/hostname'];
      for (const [name, { ip, template }] of this.#pods) {
        if (Object.entries(spec.selector).some(([key, value]) => template.metadata?.labels?.[key] !== value)) continue;
        records.push([external ?? domain, ip]);
        if (template.spec.subdomain === metadata.name) records.push([`${name}.${domain}`, ip]);
      }
    }
    this.#network.publish(records);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#network[Symbol.asyncDispose]();
  }
}

async function share(path: string, mode: number): Promise<void> {
  await chown(path, 0, fsGroup);
  await chmod(path, mode);
}

async function successOf({ ended }: Started): Promise<string> {
  const { code, output } = await ended;
  if (code !== 0) throw new Error(`exited with ${code}: ${output}`);
  return output;
}
