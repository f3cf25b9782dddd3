# What .ci/run and .ci/nightly share: they name their tools with `need`, run commands with `step`, and end with `finish`.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
export CI=true
# By default npm waits five minutes for a stalled request before it retries, which is longer than the tests wait for npm.
export npm_config_fetch_timeout=60000 npm_config_fetch_retries=4 npm_config_fetch_retry_mintimeout=1000

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
touch "$scratch"/{failures,skips,times}
passed=0 failed=0 skipped=0
missing=()

# The Debian packages of each tool. Tools without an entry have a function install_TOOL, or cannot be installed.
declare -A debian=(
  [buildah]=buildah [chromium]=chromium [curl]=curl [fish]=fish [go]=golang-go [ip]=iproute2 [java-17]=openjdk-17-jre-headless [jq]=jq [kcat]=kcat [keytool]=default-jdk-headless
  [librdkafka]=librdkafka-dev [mvn]=maven [openssl]=openssl [pgbouncer]=pgbouncer [postgresql]=postgresql [prometheus]=prometheus [promtool]=prometheus
  [python3]='python3 python3-venv' [redis-server]=redis-server [script]=bsdutils [systemd]=systemd [wine]='wine wine64' [zsh]=zsh
  [mkfs.btrfs]=btrfs-progs [mkfs.ext4]=e2fsprogs [mkfs.xfs]=xfsprogs [nbdfuse]='fuse3 libnbd-bin' [nbdkit]=nbdkit
  [arm64]='qemu-user-static libstdc++6-arm64-cross libatomic1-arm64-cross'
  [guest]='debian-archive-keyring e2fsprogs mmdebstrap qemu-system-x86 qemu-utils xfsprogs'
)

has() {
  case $1 in
    arm64) command -v qemu-aarch64-static && ls /usr/aarch64-linux-gnu/lib/{libstdc++.so.6,libatomic.so.1} ;;
    chromium) command -v chromium || command -v google-chrome ;;
    confluent-kafka) python3 -c 'import confluent_kafka' ;;
    git-history) [ "$(git rev-parse --is-shallow-repository)" = false ] && git merge-base --is-ancestor 4ebdeab HEAD ;;
    guest) type mmdebstrap qemu-system-x86_64 qemu-img mkfs.{ext4,xfs} && ls /usr/share/keyrings/debian-archive-keyring.* ;;
    java-17) compgen -G '/usr/lib/jvm/*-17-*/bin/java' ;;
    kubernetes) command -v helm && command -v kubectl && command -v kube-apiserver && command -v etcd ;;
    librdkafka) [ -e /usr/include/librdkafka/rdkafka.h ] ;;
    mkfs.*)
      truncate -s 300M "$scratch/$1" && "$1" -q "$scratch/$1" && unshare --mount mount -o loop "$scratch/$1" "$scratch"
      local code=$?
      rm -f "$scratch/$1"
      return "$code"
      ;;
    pgbouncer) command -v pgbouncer || [ -x /usr/sbin/pgbouncer ] ;;
    postgresql) compgen -G '/usr/lib/postgresql/*/bin/initdb' || command -v initdb ;;
    root) unshare --net --mount mount -t tmpfs none "$scratch" ;;
    systemd) [ -x /lib/systemd/systemd ] ;;
    user-namespaces) unshare --user --map-root-user --net --pid --fork true ;;
    *) command -v "$1" ;;
  esac >/dev/null 2>&1
}

# The newest librdkafka comes with Python's client.
install_confluent-kafka() {
  timeout 60 python3 -m venv "$scratch/python" && timeout 120 "$scratch/python/bin/pip" install -q confluent-kafka &&
    PATH="$scratch/python/bin:$PATH"
}

install_actionlint() {
  timeout 300 micromamba create -y -q -p "$scratch/actionlint" --override-channels -c conda-forge actionlint &&
    PATH="$PATH:$scratch/actionlint/bin"
}

# SeaweedFS is a real S3 server.
install_weed() {
  timeout 300 micromamba create -y -q -p "$scratch/seaweedfs" --override-channels -c conda-forge seaweedfs &&
    PATH="$PATH:$scratch/seaweedfs/bin"
}

# These come first in PATH, because the tests need Helm 4.
install_kubernetes() {
  timeout 600 micromamba create -y -q -p "$scratch/kubernetes" --override-channels -c conda-forge \
    'kubernetes-helm>=4' kubernetes-server kubernetes-client etcd && PATH="$scratch/kubernetes/bin:$PATH"
}

install_debian() {
  local as_root=(env DEBIAN_FRONTEND=noninteractive)
  if [ "$(id -u)" != 0 ]; then as_root=(sudo -n "${as_root[@]}"); fi
  "${as_root[@]}" timeout 120 apt-get update -qq &&
    "${as_root[@]}" timeout 420 apt-get install -y -qq --no-install-recommends "$@"
}

# need TOOL...: installs the tools that are absent, and remembers those that cannot be had.
need() {
  local tool packages=() start=$SECONDS
  for tool; do has "$tool" || packages+=(${debian[$tool]:-}); done
  {
    if [ "${#packages[@]}" -gt 0 ]; then install_debian "${packages[@]}"; fi
    for tool; do if ! has "$tool" && declare -F "install_$tool"; then "install_$tool"; fi; done
  } >"$scratch/log" 2>&1 </dev/null
  for tool; do has "$tool" || missing+=("$tool"); done
  if [ "${#missing[@]}" -gt 0 ]; then tail -n 20 "$scratch/log"; fi
  printf '%5d s  tools\n' $((SECONDS - start)) >>"$scratch/times"
}

# step NAME COMMAND...: runs a command and adds its last line, `N passed, N failed`, to the totals. Without that line it is one test.
step() {
  local name=$1 start=$SECONDS code counts='^([0-9]+) passed, ([0-9]+) failed(, ([0-9]+) skipped)?$'
  shift
  echo "== $name"
  "$@" </dev/null 2>&1 | tee "$scratch/output"
  code=${PIPESTATUS[0]}
  sed 's/\x1b\[[0-9;]*m//g' "$scratch/output" >"$scratch/log"
  local failures=0
  if [[ $(grep -E "$counts" "$scratch/log" | tail -n 1) =~ $counts ]]; then
    passed=$((passed + BASH_REMATCH[1])) failures=${BASH_REMATCH[2]} skipped=$((skipped + ${BASH_REMATCH[4]:-0}))
  elif [ "$code" -eq 0 ]; then
    passed=$((passed + 1))
  fi
  if [ "$code" -ne 0 ]; then
    if [ "$failures" -eq 0 ]; then failures=1; fi
    echo "failed: $name: $*" >>"$scratch/failures"
    awk '/^([^ ]+: )? *FAIL / { rest = 8 } rest-- > 0' "$scratch/log" | cut -c 1-300 >>"$scratch/failures"
  fi
  failed=$((failed + failures))
  grep -oE 'skipped: [^ ]+\.test\.ts: .*' "$scratch/log" >>"$scratch/skips"
  printf '%5d s  %s\n' $((SECONDS - start)) "$name" >>"$scratch/times"
  return "$code"
}

# Repeats at the end of the long log what a reader needs. A skipped test is a failure unless a tool is missing,
# and with REQUIRE_ALL_TESTS=true, as for a release, also then.
finish() {
  echo '== summary'
  cat "$scratch/times"
  printf '%5d s  in all\n' "$SECONDS"
  cat "$scratch/failures" "$scratch/skips"
  if [ "${#missing[@]}" -gt 0 ]; then
    echo "missing, and could not be installed: ${missing[*]}"
    if [ "${REQUIRE_ALL_TESTS:-}" = true ]; then
      echo 'failed: REQUIRE_ALL_TESTS allows no missing tool and no skipped test.'
      failed=$((failed + ${#missing[@]} + skipped)) skipped=0
    fi
  elif [ "$skipped" -gt 0 ]; then
    echo 'failed: tests were skipped although no tool is missing. Add what they need to the script in .ci.'
    failed=$((failed + skipped)) skipped=0
  fi
  echo "$passed passed, $failed failed$(if [ "$skipped" -gt 0 ]; then echo ", $skipped skipped"; fi)"
  exit $((failed > 0))
}
