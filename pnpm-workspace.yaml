packages:
  - packages/*
  - scripts

# The tools are dependencies of `scripts`, because npm fetches all of the root's when it installs from a git URL.
# Hoisting puts them and their commands into the root's node_modules all the same.
publicHoistPattern:
  - "@arethetypeswrong/cli"
  - "@biomejs/biome"
  - "@changesets/cli"
  - "@vitest/coverage-v8"
  - publint
  - vitest

catalog:
  "@arethetypeswrong/cli": 0.18.6
  "@biomejs/biome": 2.6.13
  "@changesets/cli": 3.2.0
  # Never 2.0.0: it ends every watch after 30 s.
  "@kubernetes/client-node": 2.0.3
  "@opentelemetry/api": 1.10.0
  "@opentelemetry/exporter-prometheus": 0.303.0
  "@opentelemetry/sdk-metrics": 3.2.0
  "@types/damerau-levenshtein": 1.0.2
  "@types/ms": 2.1.0
  "@valkey/valkey-glide": 2.6.2
  "@vitest/coverage-v8": 5.1.2
  "@xterm/headless": 6.0.0
  bullmq: 6.9.14
  commander: 15.1.0
  damerau-levenshtein: 1.0.8
  eventemitter3: 5.0.4
  fast-check: 5.0.1
  fast-json-patch: 3.2.2
  generic-pool: 3.9.0
  # One copy with the one that an application and its other packages have.
  ioredis: ~6.2.0
  iovalkey: 0.4.0
  lru.min: 1.1.5
  ms: 2.1.3
  publint: 0.3.25
  pure-rand: 8.4.2
  redis: 6.4.0
  standard-as-callback: 2.1.0
  valibot: 1.6.0
  vitest: 5.1.2
  yaml: 2.9.1
  yarn: 1.22.22

# The set-up brings the pinned pnpm itself; pnpm must not go looking for it.
pmOnFail: ignore

# None needs its install script: they build an optional add-on, check a version, or only matter in a global install.
allowBuilds:
  msgpackr-extract: false
  protobufjs: false
  yarn: false
