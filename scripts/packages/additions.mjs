import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join, posix } from 'node:path'
import { root } from '../setup/paths.mjs'

// Packing adds files from elsewhere in the repository, so that each of them is committed once.
// A row has a folder of the repository, its place in a package, and the names to copy.

/** The manual has no public address, and the messages of every package name its pages. */
const MANUAL = [
  ['.', '.', /^CHANGELOG\.md$/],
  ['docs', 'docs', /\.(md|svg)$/],
  ['docs/images', 'docs/images', /\.svg$/],
  ['docs/benchmarks', 'docs/benchmarks', /\.svg$/],
]

/** Someone who has tried Compose in the clone has an `.env` with passwords there, so the names are selected. */
const SERVER = [
  ['server', 'server', /^(\.gitattributes|compose\.yaml|users|(backup|configure)\.sh|(redis|sentinel)\.conf)$/],
  ['server/scripts', 'server/scripts', /\.(sh|txt|yaml)$/],
  ['server/systemd', 'server/systemd', /^switchmaster-/],
  ['packages/manifests/kustomize/components/metrics', 'server', /^(alerts\.yaml|dashboard\.json)$/],
]

/** Code, which stays as it is, or a relative link or picture. */
const CODE_OR_LINK = /^(```+).*?^\1$|`[^`\n]+`|(!?)\[([^[\]]*)\]\((?![a-z]+:)([^)\s#]+)(#[^)\s]*)?\)/gms

/** Pairs of a path in the repository and its path in a package. */
const copiesOf = (rows) =>
  rows.flatMap(([from, to, names]) =>
    readdirSync(join(root, from))
      .filter((name) => names.test(name))
      .map((name) => [posix.join(from, name), posix.join(to, name)]),
  )

/**
 * Adjusts the links of a page to `places`, which maps paths in the repository to paths in the package. A link to anything else
 * becomes text that names the file.
 */
export const relinked = (text, page, places) =>
  text.replace(CODE_OR_LINK, (match, _fence, picture, label, path, anchor = '') => {
    if (!path) return match
    const target = posix.join(posix.dirname(page), path, '.')
    // A missing picture remains a dead link, which the tests report.
    if (!places.has(target)) return picture ? match : `${label} (\`${target}\` in the repository)`
    return `${picture}[${label}](${posix.relative(posix.dirname(places.get(page)), places.get(target)) || '.'}${anchor})`
  })

/** The files and folders that the manifest in `folder` lists by name, apart from the build. */
function ownPathsOf(folder) {
  const { files } = JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8'))
  const withContents = (path) => {
    const source = join(root, folder, path)
    const names = statSync(source).isDirectory() ? readdirSync(source) : []
    return [path, ...names.filter((name) => name !== 'node_modules').flatMap((name) => withContents(`${path}/${name}`))]
  }
  return files
    .map((path) => posix.join('.', path))
    .filter((path) => !['dist', 'lib'].includes(path) && existsSync(join(root, folder, path)))
    .flatMap(withContents)
}

/** The base of a checkout refers to `server/scripts`. The package's own renderer knows what a complete base looks like. */
function completeBase() {
  const { readManifests } = createRequire(import.meta.url)('../../packages/manifests/dist/render/manifests-folder.js')
  return [...readManifests()].flatMap(([path, text]) => (path.startsWith('base/') ? [[`kustomize/${path}`, text]] : []))
}

/** The files to add to a package or to replace in it, by their paths there. `folder` is its path from the repository's root. */
export function additionsTo(folder) {
  const rows = ['.', 'packages/client'].includes(folder) ? [...MANUAL, ...SERVER] : MANUAL
  const own = ownPathsOf(folder).map((path) => [posix.join(folder, path), path])
  const copies = copiesOf(rows)
  const places = new Map([['LICENSE', 'LICENSE'], ...own, ...rows.map(([from, to]) => [from, to]), ...copies])
  const isPage = (path) => path.endsWith('.md')
  const contentsOf = (source) => {
    const text = readFileSync(join(root, source), 'utf8')
    return isPage(source) ? relinked(text, source, places) : text
  }
  const files = [...own.filter(([source]) => isPage(source)), ...copies]
  const base = folder === 'packages/manifests' ? completeBase() : []
  return new Map([...files.map(([source, path]) => [path, contentsOf(source)]), ...base])
}

/** Writes pairs of a path and its contents below `folder`. Sentinel refuses to start with a hook that is not executable. */
export function writeFiles(folder, files) {
  for (const [path, contents] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), contents, { mode: path.endsWith('.sh') ? 0o755 : 0o644 })
  }
}
