{{- /* Rules that span several values, or depend on the cluster. "lookup" finds nothing in "helm template". */}}
{{- $name := .Release.Name }}
{{- $join := include "streambus.joinBroker" . }}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,39}$" $name) }}
  {{- fail "the release name must begin with a letter, and have at most 40 letters, digits and hyphens" }}
{{- end }}

{{- range list "node.id" "data.dir" "peers" "join" "processes" "listeners" "advertised.listeners"
  "listener.security.protocol.map" "kafka.listen" "kafka.advertise" "peer.listen" "peer.advertise" "admin.listen"
  "admin.tls" "ssl.keystore.location" "ssl.truststore.location" "backup.location" "broker.rack" }}
  {{- if hasKey $.Values.config . }}
    {{- fail (printf "config must not have %s, which the chart derives from its other values" .) }}
  {{- end }}
{{- end }}
{{- /* Helm drops a blank value together with its default. Without the key, a broker enforces ACLs only if clients must authenticate. */}}
{{- if and (not (hasKey .Values.config "authorizer.class.name")) (ne (toString (get .Values.config "ssl.client.auth")) "required") }}
  {{- fail "config has a blank authorizer.class.name and does not require client certificates, so ACLs would not be enforced; to mean that, set authorizer.class.name to none" }}
{{- end }}
{{- if eq (toString (get .Values.config "broker.demotion.mode")) "true" }}
  {{- fail "config has broker.demotion.mode: on or true; it must be one of act, report and off" }}
{{- end }}
{{- if hasKey (.Values.podLabels | default dict) "app" }}
  {{- fail "podLabels must not have app, which selects the brokers" }}
{{- end }}
{{- if and .Values.serviceAccount.name .Values.serviceAccount.annotations }}
  {{- fail "serviceAccount.annotations cannot be added to the existing account in serviceAccount.name" }}
{{- end }}
{{- if and .Values.tls.certManager.enabled (not .Values.tls.certManager.issuerRef.name) }}
  {{- fail "tls.certManager.enabled needs tls.certManager.issuerRef.name" }}
{{- end }}
{{- if and (.Values.tls.trustBundle).configMapName (.Values.tls.trustBundle).secretName }}
  {{- fail "tls.trustBundle takes either configMapName or secretName" }}
{{- end }}

{{- with .Values.external }}
  {{- if and .enabled (not .host) }}
    {{- fail "external.enabled needs external.host, such as broker-{id}.kafka.example" }}
  {{- else if and .enabled (eq .type "LoadBalancer") (not (contains "{id}" .host)) }}
    {{- fail "external.host must contain {id}, because each broker has its own load balancer" }}
  {{- else if and .sourceRanges (eq .type "NodePort") }}
    {{- fail "external.sourceRanges cannot restrict a NodePort" }}
  {{- end }}
{{- end }}

{{- with .Values.backup }}
  {{- if and (hasPrefix "file:" .location) (not (and .claimName (regexMatch "^file:/mnt/backup($|[/?])" .location))) }}
    {{- fail "a directory as backup.location must be in /mnt/backup, and needs backup.claimName" }}
  {{- end }}
{{- end }}

{{- if ge (int $join) (int .Values.replicas) }}
  {{- fail "joinBroker must be below replicas" }}
{{- end }}

{{- with .Values.job }}
  {{- if and .command (not (and $join $.Values.stopped)) }}
    {{- fail "job.command needs stopped: true, and joinBroker with the id of the broker whose volume it uses" }}
  {{- else if and (eq .command "restore") (not (or .from $.Values.backup.location)) }}
    {{- fail "a restore needs backup.location or job.from" }}
  {{- else if and (eq .command "recover") (or .from .until .cluster) }}
    {{- fail "job.from, job.until and job.cluster apply only to a restore" }}
  {{- end }}
  {{- if .command }}
    {{- range until (int $.Values.replicas) }}
      {{- if lookup "v1" "Pod" $.Release.Namespace (printf "%s-%d" $name .) }}
        {{- fail (printf "pod %s-%d still exists: apply stopped: true without job.command, and wait until it is gone" $name .) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
