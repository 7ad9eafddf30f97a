/** Returns a function that describes a page of `folder`, whose route is its file name under `prefix`. */
const pagesIn = (folder, prefix) => (name, title) => ({ file: `${folder}/${name}.md`, route: prefix + name, title })

const guide = pagesIn('docs', '')
const client = pagesIn('packages/client/docs', 'client/')
const kubernetes = pagesIn('packages/manifests/docs', 'kubernetes/')
const harness = pagesIn('packages/e2e/docs', 'harness/')
const api = pagesIn('docs/reference', 'reference/')

/**
 * The site's navigation: each page's file, route and title. A page's text stays next to the package that it describes.
 * A section with `nav` also appears in the top bar, under that name.
 */
export const SECTIONS = [
  {
    title: 'Introduction',
    nav: 'Guide',
    pages: [
      guide('start', 'Getting started'),
      guide('configurations', 'Recommended configurations'),
      guide('testing', 'Development and testing'),
      guide('failover', 'How failover works'),
      guide('write-lease', 'The write lease'),
      guide('guarantees', 'Guarantees and data loss'),
      guide('production-checklist', 'Production checklist'),
      guide('benchmarks', 'Benchmarks'),
    ],
  },
  {
    title: 'Client',
    nav: 'Client',
    pages: [
      { file: 'packages/client/README.md', route: 'client/index', title: 'Using the client' },
      client('migration', 'Migrating your code'),
      client('register', 'Without a code change'),
      client('integrations', 'Integrations'),
      client('configuration', 'Client options'),
      client('retries', 'Retries and ordering'),
      client('networks', 'Slow networks'),
      client('lost-writes', 'Lost writes'),
      client('pubsub', 'Pub/sub'),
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
      guide('without-kubernetes', 'Without Kubernetes'),
      guide('server-scripts', 'Server scripts'),
      guide('troubleshooting', 'Troubleshooting'),
      client('command-line', 'Command line'),
      client('doctor', 'Doctor'),
      client('errors', 'Errors'),
    ],
  },
  {
    title: 'Kubernetes',
    nav: 'Kubernetes',
    pages: [
      { file: 'packages/manifests/README.md', route: 'kubernetes/index', title: 'Running on Kubernetes' },
      kubernetes('helm', 'Helm chart'),
      kubernetes('installer', 'Installer'),
      kubernetes('configuration', 'Cluster settings'),
      kubernetes('operations', 'Cluster maintenance'),
      kubernetes('backups', 'Backups'),
      kubernetes('networking', 'Networking'),
      kubernetes('credential-rotation', 'Credential rotation'),
      kubernetes('runbook', 'Runbook'),
      kubernetes('security', 'Security'),
      kubernetes('migration', 'Migrating from bitnami'),
      kubernetes('comparison', 'Other charts compared'),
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
      { file: 'packages/e2e/README.md', route: 'harness/index', title: 'Testing failovers' },
      { file: 'packages/e2e/examples/job-queue/README.md', route: 'harness/example', title: 'Example service' },
      harness('clients', 'Testing any client'),
      harness('in-a-workflow', 'GitHub Actions'),
      harness('cluster', 'Test clusters'),
      harness('checks', 'Traffic and checks'),
      harness('explorer', 'Fault fuzzer'),
      harness('simulation', 'Simulation'),
      harness('field-test', 'Field test'),
      harness('differential', 'Differential test'),
    ],
  },
  {
    title: 'Design',
    pages: [
      client('architecture', 'Client architecture'),
      kubernetes('architecture', 'Manifests architecture'),
      harness('architecture', 'Harness architecture'),
      { file: 'packages/lab/README.md', route: 'lab', title: 'Demo and benchmarks' },
    ],
  },
  {
    title: 'Reference',
    pages: [
      client('failover-reference', 'Failovers'),
      client('retries-reference', 'Command delivery'),
      client('durable-writes-reference', 'Durable writes'),
      client('lost-writes-reference', 'Loss reports'),
      client('caching-reference', 'Cache'),
      guide('benchmark-details', 'Benchmark method'),
      guide('compatibility', 'Compatibility and stability'),
      guide('upgrading', 'Upgrading'),
      { file: 'CHANGELOG.md', route: 'changelog', title: 'Changelog' },
      guide('glossary', 'Glossary'),
    ],
  },
  {
    // `npm run site` generates these pages from the doc comments.
    title: 'API',
    nav: 'API',
    pages: [
      api('client/classes/Redis', 'Redis'),
      api('client/interfaces/SwitchmasterOptions', 'SwitchmasterOptions'),
      api('client/interfaces/Topology', 'Topology'),
      api('client/interfaces/Pool', 'Pool'),
      api('client/classes/SwitchmasterError', 'SwitchmasterError'),
      api('client/index', 'All client exports'),
      api('e2e/index', 'Harness exports'),
      api('manifests/index', 'Installer exports'),
    ],
  },
]

const HOME = { file: 'docs/index.md', route: 'index', title: 'Switchmaster' }

export const PAGES = [HOME, ...SECTIONS.flatMap(({ pages }) => pages)]

/** Each export has a generated page, and the navigation lists only the main ones. */
const API_PAGE = /^docs\/(reference\/\w+\/.+)\.md$/

/** Returns the route of a repository file, or undefined if the file is not a page. */
export const routeOf = (file) => PAGES.find((page) => page.file === file)?.route ?? API_PAGE.exec(file)?.[1]
