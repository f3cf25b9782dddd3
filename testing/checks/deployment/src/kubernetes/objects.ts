/** The fields of Kubernetes objects that the tests read. */

export type Strings = Readonly<Record<string, string>>;

interface Probe {
  readonly httpGet: { readonly path: string; readonly port: string; readonly scheme: string };
}

export interface Variable {
  readonly name: string;
  readonly value?: string;
  readonly valueFrom?: {
    readonly fieldRef?: { readonly fieldPath: string };
    readonly configMapKeyRef?: { readonly name: string; readonly key: string; readonly optional?: boolean };
  };
}

export interface Container {
  readonly command: readonly string[];
  readonly args?: readonly string[];
  readonly env?: readonly Variable[];
  readonly ports?: readonly { readonly name: string; readonly containerPort: number }[];
  readonly volumeMounts: readonly { readonly name: string; readonly mountPath: string; readonly readOnly?: boolean }[];
  readonly livenessProbe?: Probe;
  readonly readinessProbe?: Probe;
  readonly lifecycle?: { readonly preStop: { readonly exec: { readonly command: readonly string[] } } };
}

/** Selects and renames the keys of a secret or ConfigMap. */
type Items = readonly { readonly key: string; readonly path: string }[];

export interface Volume {
  readonly name: string;
  readonly secret?: { readonly secretName: string; readonly items?: Items };
  readonly configMap?: { readonly name: string; readonly items?: Items };
  readonly persistentVolumeClaim?: { readonly claimName: string };
}

export interface PodTemplate {
  readonly metadata?: { readonly labels?: Strings };
  readonly spec: {
    readonly subdomain?: string;
    readonly serviceAccountName?: string;
    readonly securityContext: { readonly runAsUser: number; readonly runAsGroup: number };
    readonly initContainers?: readonly Container[];
    readonly containers: readonly [Container];
    readonly volumes: readonly Volume[];
  };
}

interface Named {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly labels?: Strings; readonly annotations?: Strings };
}

interface Kinds {
  readonly Certificate: { readonly spec: { readonly dnsNames?: readonly string[] } };
  readonly ConfigMap: { readonly data: Strings };
  readonly Deployment: { readonly spec: { readonly template: PodTemplate } };
  readonly Job: { readonly spec: { readonly template: PodTemplate } };
  readonly NetworkPolicy: { readonly spec: { readonly ingress: readonly object[] } };
  readonly PersistentVolumeClaim: object;
  readonly Pod: PodTemplate;
  readonly PodMonitor: object;
  readonly Service: { readonly spec: { readonly selector: Strings; readonly publishNotReadyAddresses?: boolean } };
  readonly StatefulSet: {
    readonly spec: {
      readonly replicas: number;
      readonly serviceName: string;
      readonly template: PodTemplate;
      readonly volumeClaimTemplates: readonly Named[];
    };
  };
}

export function allOf<K extends keyof Kinds>(objects: readonly unknown[], kind: K): readonly (Named & Kinds[K])[] {
  return objects.filter((each): each is Named & Kinds[K] => (each as Named | null)?.kind === kind);
}

export function oneOf<K extends keyof Kinds>(objects: readonly unknown[], kind: K, name?: string): Named & Kinds[K] {
  const found = allOf(objects, kind).find(({ metadata }) => name === undefined || metadata.name === name);
  if (found === undefined) throw new Error(`there is no ${kind} ${name ?? ''}`);
  return found;
}

export const commandOf = ({ command, args = [] }: Container): readonly string[] => [...command, ...args];
