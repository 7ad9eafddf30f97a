/**
 * Every page of the site: where its text is in the repository, where it is on the site, and what the navigation calls it.
 * The text stays beside the package that it is about.
 */
export const SECTIONS = [
  {
    title: 'Begin',
    pages: [
      { file: 'docs/start.md', route: 'start', title: 'Start in five minutes' },
      { file: 'docs/failover-explained.md', route: 'failover-explained', title: 'A failover explained' },
      { file: 'docs/guarantees.md', route: 'promises', title: 'Guarantees and data loss' },
      { file: 'docs/faq.md', route: 'faq', title: 'Questions' },
      { file: 'docs/upgrading.md', route: 'upgrading', title: 'Upgrading' },
    ],
  },
  {
    title: 'The client',
    pages: [
      { file: 'packages/client/README.md', route: 'client/index', title: 'Overview' },
      {
        file: 'packages/client/docs/migration.md',
        route: 'client/coming-from-ioredis',
        title: 'Coming from ioredis',
      },
      {
        file: 'packages/client/docs/coming-from-node-redis.md',
        route: 'client/coming-from-node-redis',
        title: 'Coming from node-redis',
      },
      { file: 'packages/client/docs/integrations.md', route: 'client/with', title: 'With other packages' },
      { file: 'packages/client/docs/configuration.md', route: 'client/settings', title: 'Settings' },
      { file: 'packages/client/docs/failover.md', route: 'client/failover', title: 'In a failover' },
      { file: 'packages/client/docs/retries.md', route: 'client/delivery', title: 'Retries and ordering' },
      { file: 'packages/client/docs/lost-writes.md', route: 'client/lost-writes', title: 'Lost writes' },
      { file: 'packages/client/docs/replica-reads.md', route: 'client/reads', title: 'Reads from replicas' },
      {
        file: 'packages/client/docs/pool-durable-switchover.md',
        route: 'client/pool-durable-switchover',
        title: 'Pool, durable, switchover',
      },
      { file: 'packages/client/docs/observability.md', route: 'client/observability', title: 'Metrics, traces, logs' },
      { file: 'packages/client/docs/acl.md', route: 'client/rights', title: 'Rights of the users' },
      { file: 'packages/client/docs/performance.md', route: 'client/performance', title: 'Performance' },
      { file: 'packages/client/docs/loaders.md', route: 'client/loaders', title: 'What loads it' },
      { file: 'packages/client/docs/master-selection.md', route: 'client/whose-word', title: 'Whose word counts' },
      { file: 'packages/client/docs/architecture.md', route: 'client/architecture', title: 'How it is built' },
    ],
  },
  {
    title: 'On call',
    pages: [
      { file: 'docs/troubleshooting.md', route: 'on-call/index', title: 'Begin here at night' },
      { file: 'packages/client/docs/command-line.md', route: 'on-call/command-line', title: 'The command line' },
      { file: 'packages/client/docs/doctor.md', route: 'on-call/doctor', title: 'What doctor finds' },
      { file: 'packages/client/docs/errors.md', route: 'on-call/errors', title: 'Errors' },
    ],
  },
  {
    title: 'Kubernetes',
    pages: [
      { file: 'packages/manifests/README.md', route: 'kubernetes/index', title: 'The cluster' },
      { file: 'packages/manifests/docs/configuration.md', route: 'kubernetes/settings', title: 'Settings' },
      { file: 'packages/manifests/docs/operations.md', route: 'kubernetes/operations', title: 'Operating it' },
      { file: 'packages/manifests/docs/runbook.md', route: 'kubernetes/runbook', title: 'Runbook' },
      { file: 'packages/manifests/docs/security.md', route: 'kubernetes/security', title: 'Security' },
      { file: 'packages/manifests/docs/helm.md', route: 'kubernetes/helm', title: 'With Helm' },
      { file: 'packages/manifests/docs/migration.md', route: 'kubernetes/moving', title: 'Moving over' },
      { file: 'packages/manifests/docs/installer.md', route: 'kubernetes/loader', title: 'From TypeScript' },
      { file: 'packages/manifests/docs/comparison.md', route: 'kubernetes/comparison', title: 'Compared with others' },
      {
        file: 'packages/manifests/kustomize/classic/README.md',
        route: 'kubernetes/classic',
        title: 'The classic walkthrough',
      },
    ],
  },
  {
    title: 'The harness',
    pages: [
      { file: 'packages/e2e/README.md', route: 'harness/index', title: 'Faults on purpose' },
      { file: 'packages/e2e/docs/clients.md', route: 'harness/clients', title: 'Any client to the test' },
      { file: 'packages/e2e/docs/in-a-workflow.md', route: 'harness/in-a-workflow', title: 'In a GitHub workflow' },
      { file: 'packages/e2e/docs/cluster.md', route: 'harness/cluster', title: 'A cluster for your tests' },
      { file: 'packages/e2e/docs/checks.md', route: 'harness/checks', title: 'Traffic and checks' },
      { file: 'packages/e2e/docs/explorer.md', route: 'harness/explorer', title: 'The explorer' },
      { file: 'packages/e2e/docs/differential.md', route: 'harness/differential', title: 'The differential test' },
      { file: 'packages/e2e/docs/architecture.md', route: 'harness/architecture', title: 'How it is built' },
      { file: 'packages/lab/docs/benchmark.md', route: 'harness/benchmark', title: 'The benchmark' },
    ],
  },
  {
    // Made of the doc comments by `npm run site`.
    title: 'Reference',
    pages: ['client', 'e2e', 'manifests'].map((name) => ({
      file: `docs/reference/${name}.md`,
      route: `reference/${name}`,
      title: `@switchmaster/${name}`,
    })),
  },
]

const HOME = { file: 'docs/index.md', route: 'index', title: 'Switchmaster' }

export const PAGES = [HOME, ...SECTIONS.flatMap(({ pages }) => pages)]

/** Where a file of the repository is on the site, without an extension; undefined where it is no page. */
export const routeOf = (file) => PAGES.find((page) => page.file === file)?.route
