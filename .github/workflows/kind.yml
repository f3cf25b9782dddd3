name: kind

on:
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

defaults:
  run:
    # Naming the shell adds pipefail.
    shell: bash

jobs:
  chart:
    name: chart with ${{ matrix.family }}
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        family: [ipv4, ipv6]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      - uses: azure/setup-helm@v5
        with:
          version: v4.2.0
      - name: Build the image
        run: |
          node scripts/install.mjs --pack deploy/container streambus
          docker build --tag streambus:test deploy/container
      - name: Describe the cluster
        run: |
          cat > kind.yaml <<EOF
          kind: Cluster
          apiVersion: kind.x-k8s.io/v1alpha4
          networking:
            ipFamily: ${{ matrix.family }}
          EOF
      - uses: helm/kind-action@v1
        with:
          cluster_name: streambus
          config: kind.yaml
      - name: Install the chart
        run: |
          kind load docker-image streambus:test --name streambus
          docker run --rm --user "$(id -u)" --volume "$PWD:/work" --workdir /work streambus:test \
            certs create --broker '0=streambus,streambus.brokers.svc,*.streambus.brokers.svc,streambus-broker'
          kubectl create namespace brokers
          kubectl label namespace brokers pod-security.kubernetes.io/enforce=restricted
          kubectl config set-context --current --namespace brokers
          kubectl create secret generic streambus-tls --from-file streambus-certs/broker-0
          kubectl create secret generic streambus-admin --from-file streambus-certs/admin
          helm install streambus deploy/helm/streambus --values - <<EOF
          image: streambus:test
          storage: { size: 1Gi }
          resources:
            requests: { cpu: 100m, memory: 1Gi }
            limits: { memory: 1Gi }
          networkPolicy: { enabled: true }
          EOF
          kubectl rollout status statefulset/streambus --timeout 5m
          kubectl rollout status deployment/streambus-admin --timeout 2m
      - name: Write and read records
        run: |
          kubectl exec deploy/streambus-admin -- streambus topics create orders --partitions 6
          seq 1000 | tee sent | kubectl exec --stdin deploy/streambus-admin -- streambus produce orders
          kubectl exec deploy/streambus-admin -- streambus consume orders --from-beginning --exit-on-end > received
          diff <(sort sent) <(sort received)
      - name: Replace all brokers under a running producer
        run: |
          touch running
          while [ -e running ]; do date +%s%N; sleep 0.1; done | tee --append sent |
            kubectl exec --stdin deploy/streambus-admin -- streambus produce orders &
          producer=$!
          # Another image would also replace the admin pod, in which the producer runs.
          helm upgrade streambus deploy/helm/streambus --reuse-values --set podLabels.updated=once
          kubectl rollout status statefulset/streambus --timeout 15m
          rm running
          wait "$producer"
          test "$(kubectl get pods --selector updated=once --output name | wc --lines)" = 3
          kubectl get events --field-selector reason=FailedPreStopHook --output name | diff /dev/null -
          kubectl exec deploy/streambus-admin -- streambus consume orders --from-beginning --exit-on-end > received
          diff <(sort sent) <(sort received)
      - name: Show the pods and their logs
        if: failure()
        run: |
          kubectl describe pods
          kubectl logs --selector app=streambus --prefix --tail 500
