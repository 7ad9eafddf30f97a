/** Returns a function that describes a page of `folder`, whose route is its file name under `prefix`. */
const pagesIn = (folder, prefix) => (name, title) => ({ file: `${folder}/${name}.md`, route: prefix + name, title })

const guide = pagesIn('docs', '')
const client = pagesIn('packages/client/docs', 'client/')
const kubernetes = pagesIn('packages/manifests/docs', 'kubernetes/')
const harness = pagesIn('packages/e2e/docs', 'harness/')

/** The site's navigation: each page's file, route and title. A page's text stays next to the package that it describes. */
export const SECTIONS = [
  {
    title: 'Introduction',
    pages: [
      guide('start', 'Getting started'),
      guide('failover', 'How failover works'),
      guide('guarantees', 'Guarantees and data loss'),
      guide('production-checklist', 'Production checklist'),
      guide('benchmarks', 'Benchmarks'),
      guide('faq', 'FAQ'),
    ],
  },
  {
    title: 'Client',
    pages: [
      { file: 'packages/client/README.md', route: 'client/index', title: 'Overview' },
      client('migration', 'Migration'),
      client('register', 'Without a code change'),
      client('integrations', 'Integrations'),
      client('configuration', 'Configuration'),
      client('retries', 'Retries and ordering'),
      client('lost-writes', 'Lost writes'),
      client('exactly-once', 'Exactly-once writes'),
      client('durable-writes', 'Durable writes'),
      client('switchover', 'Switchover'),
      client('replica-reads', 'Replica reads'),
      client('caching', 'Client-side caching'),
      client('pool', 'Connection pool'),
      client('observability', 'Logs, metrics and traces'),
      client('acl', 'ACL permissions'),
    ],
  },
  {
    title: 'Operations',
    pages: [
      guide('troubleshooting', 'Troubleshooting'),
      client('command-line', 'Command line'),
      client('doctor', 'Doctor checks'),
      client('errors', 'Errors'),
    ],
  },
  {
    title: 'Kubernetes',
    pages: [
      { file: 'packages/manifests/README.md', route: 'kubernetes/index', title: 'Overview' },
      kubernetes('helm', 'Helm chart'),
      kubernetes('installer', 'Installer'),
      kubernetes('configuration', 'Configuration'),
      kubernetes('operations', 'Operations'),
      kubernetes('backups', 'Backups'),
      kubernetes('networking', 'Networking'),
      kubernetes('credential-rotation', 'Credential rotation'),
      kubernetes('runbook', 'Runbook'),
      kubernetes('security', 'Security'),
      kubernetes('migration', 'Migration'),
      kubernetes('comparison', 'Comparison'),
      {
        file: 'packages/manifests/kustomize/classic/README.md',
        route: 'kubernetes/classic',
        title: 'Classic walkthrough',
      },
    ],
  },
  {
    title: 'Test harness',
    pages: [
      { file: 'packages/e2e/README.md', route: 'harness/index', title: 'Overview' },
      harness('clients', 'Testing any client'),
      harness('in-a-workflow', 'GitHub Actions'),
      harness('cluster', 'Test clusters'),
      harness('checks', 'Workloads and checks'),
      harness('explorer', 'Fault fuzzer'),
      harness('differential', 'Differential test'),
    ],
  },
  {
    title: 'Design',
    pages: [
      client('master-selection', 'Master selection'),
      client('architecture', 'Client architecture'),
      kubernetes('architecture', 'Manifests architecture'),
      harness('architecture', 'Harness architecture'),
    ],
  },
  {
    title: 'Reference',
    pages: [
      guide('compatibility', 'Compatibility and stability'),
      guide('upgrading', 'Upgrading'),
      guide('glossary', 'Glossary'),
    ],
  },
  {
    // `npm run site` generates these pages from the doc comments.
    title: 'API',
    pages: ['client', 'e2e', 'manifests'].map((name) =>
      pagesIn('docs/reference', 'reference/')(name, `@switchmaster/${name}`),
    ),
  },
]

const HOME = { file: 'docs/index.md', route: 'index', title: 'Switchmaster' }

export const PAGES = [HOME, ...SECTIONS.flatMap(({ pages }) => pages)]

/** Returns the route of a repository file, or undefined if the file is not a page. */
export const routeOf = (file) => PAGES.find((page) => page.file === file)?.route
