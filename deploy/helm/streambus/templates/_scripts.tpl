{{/*
Starts a broker. It does not depend on replicas or joinBroker, so changing those restarts no pod.
Peer addresses have no namespace and must never change, because without NEW_CLUSTER_ID the cluster id is derived from them.
*/}}
{{- define "streambus.start" -}}
{{- $name := .Release.Name }}
{{- $listener := "" }}
{{- $advertised := "" -}}
set -e
id="${HOSTNAME##*-}"
# A node's kernel may lack IPv6, so only a pod with such an address listens on [::], which includes IPv4.
case "$POD_IP" in *:*) any='[::]' ;; *) any=0.0.0.0 ;; esac
# A new pod has a new address, which the cluster's DNS and a Java client can each take 30 seconds to notice.
# Images up to 0.4.0 would refuse this setting.
if (cd / && env -i PATH="$PATH" streambus config) | grep -q '^leader.rebalance.delay.seconds '; then
  export STREAMBUS_LEADER_REBALANCE_DELAY_SECONDS="${STREAMBUS_LEADER_REBALANCE_DELAY_SECONDS:-60}"
fi
certified() {
  node --eval '
    const pem = fs.readFileSync("/etc/streambus/broker.pem");
    const { X509Certificate } = require("node:crypto");
    const certificate = new X509Certificate(pem), host = process.argv[1];
    process.exitCode = (net.isIP(host) ? certificate.checkIP(host) : certificate.checkHost(host)) ? 0 : 1;
  ' "$1"
}
if [ "$JOIN_BROKER" = "$id" ] && [ ! -e /var/lib/streambus/broker.json ]; then
  echo "error: joinBroker is $id, but this volume has no cluster; restore one, or name a broker that has its data" >&2
  exit 1
fi
# The first three found the cluster, unless it exists already; the others join it.
if [ -n "$JOIN_BROKER" ] && [ "$JOIN_BROKER" != "$id" ]; then
  set -- --join "{{ $name }}-$JOIN_BROKER.{{ $name }}:9093"
elif [ "$id" -lt 3 ]; then
  set -- --peers 0@{{ $name }}-0.{{ $name }}:9093,1@{{ $name }}-1.{{ $name }}:9093,2@{{ $name }}-2.{{ $name }}:9093
  if [ -n "$NEW_CLUSTER_ID" ] && [ ! -e /var/lib/streambus/broker.json ]; then
    export STREAMBUS_CLUSTER_ID="${STREAMBUS_CLUSTER_ID:-$NEW_CLUSTER_ID}"
  fi
else
  set -- --join {{ $name }}-0.{{ $name }}:9093
fi
{{- if .Values.zones.enabled }}
read -r zone < /tmp/zone
set -- "$@" --broker-rack "$zone"
{{- end }}
{{- with .Values.external }}
{{- if .enabled }}
{{- $listener = ",EXTERNAL://$any:9094" }}
{{- $advertised = print ",EXTERNAL://$external:" (eq .type "NodePort" | ternary (printf "$((%d + id))" (int .firstNodePort)) "9094") }}
external="{{ replace "{id}" "${id}" .host }}"
certified "$external" || echo "warning: the certificate lacks $external, so external clients will reject it" >&2
set -- "$@" --listener-security-protocol-map SSL:SSL,EXTERNAL:{{ .protocol }}
{{- end }}
{{- end }}
# Clients would reject a name that the certificate lacks, also those that work with the short name.
if certified "$HOSTNAME.{{ $name }}.$POD_NAMESPACE.svc"; then
  set -- "$@" --advertised-listeners "SSL://$HOSTNAME.{{ $name }}.$POD_NAMESPACE.svc:9092{{ $advertised }}"
else
  echo "warning: the certificate lacks *.{{ $name }}.$POD_NAMESPACE.svc, so clients of other namespaces cannot connect; add it, and restart the pods" >&2
  set -- "$@" --advertised-listeners "SSL://$HOSTNAME.{{ $name }}:9092{{ $advertised }}"
fi
exec streambus start --node-id "$id" "$@" --listeners "SSL://$any:9092{{ $listener }}" \
  --peer-listen "$any:9093" --peer-advertise "$HOSTNAME.{{ $name }}:9093" --admin-listen "$any:9644"
{{- end }}

{{- define "streambus.preStop" -}}
import { get } from 'node:https';
import { json } from 'node:stream/consumers';
// Like a kubelet's probe, it verifies no certificate: the broker is in this pod, and its CA may be changing.
const options = { family: 4, rejectUnauthorized: false };
let last, body;
const passes = (path, statuses) => new Promise((resolve) => {
  [last, body] = [path, undefined];
  get(`https://localhost:9644${path}`, { ...options, signal: AbortSignal.timeout(5000) })
    .on('response', async (response) => {
      body = await json(response).catch(() => undefined);
      resolve(statuses.includes(response.statusCode));
    })
    .on('error', ({ code }) => resolve(code === 'ECONNREFUSED'));
});
const mayStop = async () => {
  // A broker that is not ready, such as a drained one, never reports a healthy cluster.
  if (await passes('/health/ready', [503])) return passes('/health/stop', [200]);
  // Images up to 0.4.0 have no /health/stop, and respond with 401 or 404.
  return (await passes('/health/cluster', [200])) && passes('/health/stop', [200, 401, 404]);
};
const end = Date.now() + {{ int .Values.preStopTimeoutSeconds }} * 1000;
let isSafe = true;
while (Date.now() < end) {
  isSafe = await mayStop();
  // Partitions would otherwise move to a new pod that clients cannot resolve yet.
  if (isSafe && !body?.delaySeconds) break;
  await new Promise((next) => setTimeout(next, 1000));
}
// The pod stops all the same, but Kubernetes shows only a hook that fails.
if (!isSafe) console.error(`timed out waiting for ${last}`);
process.exit(isSafe ? 0 : 1);
{{- end }}

{{/* The downward API has a node's zone only from Kubernetes 1.35 on, and none of its other labels. */}}
{{- define "streambus.readZone" -}}
import { readFileSync, writeFileSync } from 'node:fs';
const node = process.env.NODE_NAME, label = {{ quote .Values.zones.nodeLabel }};
const response = await fetch(`https://kubernetes.default.svc/api/v1/nodes/${node}`, {
  headers: { authorization: `Bearer ${readFileSync('/var/run/api/token', 'utf8')}` },
  signal: AbortSignal.timeout(30_000),
});
if (!response.ok) throw new Error(`cannot read node ${node}: ${await response.text()}`);
const zone = (await response.json()).metadata.labels?.[label];
if (!zone) throw new Error(`node ${node} has no label ${label}`);
writeFileSync('/tmp/zone', `${zone}\n`);
{{- end }}
