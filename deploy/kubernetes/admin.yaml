# A pod for the command line, with the permissions of the client "admin". docs/guides/kubernetes.md creates its secret.
apiVersion: v1
kind: Pod
metadata:
  name: streambus-admin
  labels:
    app.kubernetes.io/component: admin
    app.kubernetes.io/instance: streambus
    app.kubernetes.io/name: streambus-admin
    app.kubernetes.io/part-of: streambus
spec:
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    seccompProfile: { type: RuntimeDefault }
  containers:
    - name: admin
      image: registry.example/streambus
      # client.properties refers to the certificates by the directory in which they were created.
      command: ["sh", "-c"]
      args:
        - |
          sed 's|=/.*/|=/etc/streambus/|' /etc/streambus/client.properties > /tmp/client.properties
          exec sleep infinity
      env:
        - { name: STREAMBUS_COMMAND_CONFIG, value: /tmp/client.properties }
        - { name: STREAMBUS_STRICT, value: "0.5" }
      resources:
        requests: { cpu: 10m, memory: 128Mi }
        limits: { memory: 512Mi }
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ALL] }
      volumeMounts:
        - { name: tls, mountPath: /etc/streambus, readOnly: true }
        - { name: tmp, mountPath: /tmp }
  volumes:
    - name: tls
      secret: { secretName: streambus-admin, defaultMode: 0440 }
    - name: tmp
      emptyDir: {}
