// Which test file runs in which project. A new file needs no entry: it joins `unit`, `local` or `kind` by its folder.

const LOCAL = 'packages/e2e/test/local'

export const unit = ['packages/*/test/unit/**/*.test.ts', 'scripts/test/**/*.test.mjs']

/** Unit tests that take seconds of CPU time, or that start shells, kubectl, Helm or the compiler. */
export const slow = [
  'packages/client/test/unit/simulation/**/*.test.ts',
  'packages/client/test/unit/once/scripted/*.test.ts',
  'packages/client/test/unit/cli/completion.test.ts',
  'packages/client/test/unit/ioredis/renamed.test.ts',
  'packages/manifests/test/unit/{chart,scripts}/**/*.test.ts',
  'packages/manifests/test/unit/kustomize/same-as-kubectl.test.ts',
  'packages/manifests/test/unit/operate/operate.test.ts',
  'packages/manifests/test/unit/{apply,command,data-format,growth,kube-config,labels,manifests,memory}.test.ts',
  'packages/manifests/test/unit/{needed-secrets,options,password-change,remove,retry,versions,wait-ready,yaml}.test.ts',
  'scripts/test/{code,kubernetes}-in-pages.test.mjs',
  'scripts/test/surface.test.mjs',
]

/** This tests the simulation, with a copy of the client for each defect. It runs only with ROUNDS=all. */
export const slowAtNight = ['packages/client/test/unit/simulation/defects/shells/*.test.ts']

export const local = ['packages/*/test/local/**/*.test.ts', 'packages/e2e/examples/**/*.test.mjs']

/** The main failover scenarios on real processes. `npm test` runs them, and has to stay under ten minutes. */
export const failover = [
  `${LOCAL}/scenarios/{01,02,04,05,07,09,13,16,19,31}-*.test.ts`,
  `${LOCAL}/client/{failover,switchover}.test.ts`,
  `${LOCAL}/differential/*.test.ts`,
]

/**
 * Tests on real processes that run two files at a time. A file belongs here only if it mostly waits, asserts no upper
 * bound on a duration, runs no writers at full speed, and writes nothing into the checkout.
 */
export const paired = [
  `${LOCAL}/client/{certificates,connection-options,credentials,drop-in,nat,quarantine,readiness,readonly,rights}.test.ts`,
  `${LOCAL}/client/{rotation,sentinel-auth,sentinel-credentials,subscriptions,tls,unused}.test.ts`,
  `${LOCAL}/client/{application-user,lying-sentinel,retries,session-answers,unheard-sentinel}.test.ts`,
  `${LOCAL}/client/switchover-{safety,wake}.test.ts`,
  `${LOCAL}/client/networks/*.test.ts`,
  `${LOCAL}/client/cache/{connection,replies}.test.ts`,
  `${LOCAL}/client/delivery/{command-table,corners,ordered-retry,refused-transactions,resend}.test.ts`,
  `${LOCAL}/client/once/{batches,lost-connection,mixed-traffic,replies,unobservable}.test.ts`,
  `${LOCAL}/manifests/{crash,external,fallback,handover,operator,restore,slow-peers,straggler,strangers,wake}.test.ts`,
  `${LOCAL}/cli/{diagnosis,switchover,watch}.test.ts`,
  `${LOCAL}/cli/conf-files.test.ts`,
  `${LOCAL}/cli/layouts/*.test.ts`,
  `${LOCAL}/{secure,teardown}.test.ts`,
]

/** Long rounds on real processes, which run only with ROUNDS=all. */
export const localAtNight = [
  `${LOCAL}/explore/planted/**`,
  `${LOCAL}/**/night/**`,
  `${LOCAL}/cli/{doctor-*,failing,on-call,operator,pages}.test.ts`,
  `${LOCAL}/{npm,readme,start-page}.test.ts`,
  // These test the harness and the demo. The other tests use the same drivers and checkers.
  `${LOCAL}/{driver,planted-fault,run/run,explore/explore,network/split-brain}.test.ts`,
  'packages/lab/test/local/demo.test.ts',
  // The pods' scripts also run in the unit tests and on kind.
  `${LOCAL}/manifests/{join,restore-functions,scale-down,scripts}.test.ts`,
]

/** Tests that run only with the client as it is published, because `register` is bundled apart from it there. */
export const register = [`${LOCAL}/register/**/*.test.ts`]

/** Tests that run a second time, with the client as it is published: its modules joined into a few. */
export const published = [`${LOCAL}/scenarios/07-*.test.ts`]

export const publishedAtNight = [
  // Not those with clients at several places: each of these loads a copy of its own.
  `${LOCAL}/scenarios/!(12|19|22|23|24)-*.test.ts`,
  // These use the chunks that are loaded on demand.
  `${LOCAL}/client/{durable,failover,pool,switchover}.test.ts`,
  `${LOCAL}/client/reads/**/*.test.ts`,
]

export const kind = ['packages/e2e/test/kind/**/*.test.ts']

export const kindAtNight = [
  'packages/e2e/test/kind/overlays/**',
  'packages/e2e/test/kind/helm/**',
  'packages/e2e/test/kind/classic/{images,same-seat,stories}.test.ts',
  'packages/e2e/test/kind/hold/{cold-start,dns,images,memory,neighbours,scale-down,sentinels,size}.test.ts',
  'packages/e2e/test/kind/{driver,faults,foreign,loader}.test.ts',
]
