packages:
  - packages/*
  - internal/kernel/*
  - internal/services/*
  - internal/tools/*
  - apps/*
  - testing/libraries/*
  - testing/checks/*
  - testing/benchmarks
  - examples/*
  - scripts

# The tools of scripts/package.json stand at the root, where every package finds them. The root's own package.json has only what
# npm needs to install this repository by its URL.
publicHoistPattern:
  - "@arethetypeswrong/cli"
  - "@biomejs/biome"
  - "@changesets/cli"
  - "@types/node"
  - "fast-check"
  - "knip"
  - "node"
  - "pnpm"
  - "publint"
  - "streambus"
  - "turbo"
  - "typescript"
  - "vitest"

# Published packages name each other by version, so that npm pack makes what npm can install; here they are the folders all the same.
linkWorkspacePackages: true

# Only these packages may run a script at install, which puts their binary in place.
allowBuilds:
  node: true
  pnpm: true
  "@parcel/watcher": false
  koffi: false
  msgpackr-extract: false
onlyBuiltDependencies:
  - node
  - pnpm
verifyDepsBeforeRun: false
# npm start and npm test run the pnpm that package.json names, by npx; it need not look itself up again.
pmOnFail: ignore
# gRPC loads its reader of .proto files only when told to. The benchmark does not, and so does without what that brings along.
overrides:
  "@grpc/grpc-js>@grpc/proto-loader": "-"
# A kafkajs 2.2.4 consumer that is stopped while it replaces its fetchers starts new ones, which block the event loop forever.
# With the patch, the caller starts them, and only for a running consumer. Requests and responses do not change.
patchedDependencies:
  kafkajs@2.2.4: testing/patches/kafkajs.patch
