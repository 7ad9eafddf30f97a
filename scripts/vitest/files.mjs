// Which test file runs in which project. A new file needs no entry: it joins `unit`, `local` or `kind` by its folder.

const CLIENT = 'packages/client/test/servers'
const MANIFESTS = 'packages/manifests/test/servers'
const HARNESS = 'packages/e2e/test/local'

export const unit = ['packages/*/test/unit/**/*.test.ts', 'scripts/test/**/*.test.mjs']

/** Unit tests that take seconds of CPU time, or that start shells, kubectl, Helm or the compiler. */
export const slow = [
  'packages/client/test/unit/topology-model/**/*.test.ts',
  'packages/client/test/unit/cli/completion.test.ts',
  'packages/client/test/unit/ioredis/renamed.test.ts',
  'packages/manifests/test/unit/{chart,scripts}/**/*.test.ts',
  'packages/manifests/test/unit/kustomize/same-as-kubectl.test.ts',
  'packages/manifests/test/unit/operate/operate.test.ts',
  'packages/manifests/test/unit/{apply,command,data-format,growth,kube-config,labels,manifests,memory}.test.ts',
  'packages/manifests/test/unit/{needed-secrets,options,password-change,remove,retry,versions,wait-ready,yaml}.test.ts',
  'scripts/test/{code,kubernetes}-in-pages.test.mjs',
  'scripts/test/last-release.test.mjs',
]

/** Real servers on a virtual clock. A busy machine cannot change their result, so they run with the slow unit tests. */
export const simulated = [`${HARNESS}/simulated/**/*.test.ts`]

/** This tests the topology model, with a copy of the client for each defect. It runs only with ROUNDS=all. */
export const slowAtNight = ['packages/client/test/unit/topology-model/defects/shells/*.test.ts']

export const local = ['packages/*/test/{local,servers}/**/*.test.ts']

/** `npm run test:servers` runs these once on each server version. They belong to no other project. */
export const versions = ['packages/*/test/servers/versions/*.test.ts']

/** These repeat other files on each version, or take minutes. They run only with ROUNDS=all. */
export const versionsAtNight = [
  `${CLIENT}/versions/{once-mixed-traffic,silence}.test.ts`,
  `${MANIFESTS}/versions/{exporter,large-data}.test.ts`,
]

/** The operator's tasks. They are part of `local`, and with ROUNDS=all they also run on each server version. */
export const operatorTasks = [`${MANIFESTS}/operator-tasks/*.test.ts`]

/** The main failover scenarios on real processes. `npm test` runs them, and has to stay under three minutes. */
export const failover = [
  `${HARNESS}/scenarios/{01,02,04,05,07,09,13,16,19,31}-*.test.ts`,
  `${HARNESS}/differential/!(harm).test.ts`,
  `${CLIENT}/delivery/failover.test.ts`,
  `${CLIENT}/switchover/switchover.test.ts`,
]

/**
 * Tests on real processes that run three files at a time. A file belongs here only if it mostly waits, asserts no upper
 * bound on a duration, runs no writers at full speed, and writes nothing into the checkout.
 */
export const waiting = [
  `${CLIENT}/{drop-in,ordinary-object,readiness,snippets,standalone}.test.ts`,
  `${CLIENT}/cache/{announcements,connection,replies,server-work,traffic}.test.ts`,
  `${CLIENT}/cli/{conf-files,diagnosis,progress,recover,refused-writes,shipped-users,switchover,watch}.test.ts`,
  `${CLIENT}/cli/layouts/*.test.ts`,
  `${CLIENT}/commands/command-table.test.ts`,
  `${CLIENT}/connection/{joined-writes,retries,tls}.test.ts`,
  `${CLIENT}/connection/networks/*.test.ts`,
  `${CLIENT}/credentials/{application-user,certificates,credentials,rights,rotation}.test.ts`,
  `${CLIENT}/credentials/sentinel-{auth,credentials}.test.ts`,
  `${CLIENT}/delivery/{corners,ordered-retry,readonly,refusals,refused-transactions,resend}.test.ts`,
  `${CLIENT}/delivery/{fence-bounds,held-commands,outcome-of,outcomes}.test.ts`,
  `${CLIENT}/durable/method/durable-isolation.test.ts`,
  `${CLIENT}/ioredis/arguments.test.ts`,
  `${CLIENT}/messages/{commands,faults,several-clients}.test.ts`,
  `${CLIENT}/durable/{durable-returning-master,undone-promotion}.test.ts`,
  `${CLIENT}/durable/{batches,lost-connection,mixed-traffic,overtaken,replies,unobservable}.test.ts`,
  `${CLIENT}/durable/{late-message,restricted,unbatched,users,waiting-pops}.test.ts`,
  `${CLIENT}/options/connection-options.test.ts`,
  `${CLIENT}/promotion/unheard-sentinel.test.ts`,
  `${CLIENT}/pubsub/handover.test.ts`,
  `${CLIENT}/reads/{scans,scripts,start-without-master,who-answers}.test.ts`,
  `${CLIENT}/sentinels/{lying-sentinel,nat}.test.ts`,
  `${CLIENT}/session/{session-answers,subscriptions}.test.ts`,
  `${CLIENT}/switchover/switchover-{safety,wake}.test.ts`,
  `${CLIENT}/topology/{quarantine,sharing,unused}.test.ts`,
]

/** The same for tests of the server scripts. These start many processes and have deadlines, so only two files run at a time. */
export const paired = [
  `${MANIFESTS}/{crash,external,fallback,handover,operator,persistence,restore,restore-conf}.test.ts`,
  `${MANIFESTS}/portable/{address,election,listener,priority}.test.ts`,
  `${MANIFESTS}/{slow-data,slow-peers,status,straggler,strangers,users,wake,without-dns}.test.ts`,
  `${HARNESS}/{final-state,hooks/driver,secure,slow-data,teardown}.test.ts`,
]

/** Long rounds on real processes, which run only with ROUNDS=all. */
export const localAtNight = [
  `${HARNESS}/explore/planted/**`,
  'packages/*/test/{local,servers}/**/night/**',
  `${CLIENT}/cli/{doctor-*,failing,on-call,operator,pages}.test.ts`,
  `${HARNESS}/{configurations-page,npm,start-page}.test.ts`,
  // These test the harness and the demo. The other tests use the same drivers and checkers.
  `${HARNESS}/{driver,planted-fault,run/run,explore/explore,field/short,network/split-brain}.test.ts`,
  'packages/lab/test/local/demo.test.ts',
  // These show mostly how Redis and Sentinel behave. The other scenarios and the fault fuzzer check the client in such faults.
  `${HARNESS}/scenarios/{01,08,10,11,12,14,15,17,20,23}-*.test.ts`,
  // The pods' scripts also run in the unit tests and on kind.
  `${MANIFESTS}/{join,restore-functions,scale-down,scripts}.test.ts`,
]

/** Tests that run only with the client as it is published, because `register` is bundled apart from it there. */
export const register = [`${CLIENT}/register/**/*.test.ts`]

/** Tests that run a second time, with the client as it is published: its modules joined into a few. */
export const published = [`${HARNESS}/scenarios/07-*.test.ts`]

export const publishedAtNight = [
  // Not those with clients at several places: each of these loads a copy of its own.
  `${HARNESS}/scenarios/!(12|19|22|23|24)-*.test.ts`,
  // These use the chunks that are loaded on demand.
  `${CLIENT}/{delivery/failover,durable/method/durable,pool/pool,switchover/switchover}.test.ts`,
  `${CLIENT}/reads/**/*.test.ts`,
]

export const kind = ['packages/*/test/kind/**/*.test.ts']

export const kindAtNight = [
  'packages/manifests/test/kind/overlays/**',
  'packages/manifests/test/kind/helm/**',
  'packages/manifests/test/kind/classic/{images,same-seat,stories}.test.ts',
  'packages/manifests/test/kind/hold/{cold-start,dns,full-size,images,memory,neighbours,nodes,rollout,scale-down,sentinels,size}.test.ts',
  'packages/manifests/test/kind/loader.test.ts',
  'packages/e2e/test/kind/{driver,faults,foreign}.test.ts',
]
