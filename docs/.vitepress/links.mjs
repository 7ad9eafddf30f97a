import { cpSync, globSync, statSync } from 'node:fs'
import { dirname, join, posix, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { routeOf } from './pages.mjs'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const isFolder = (path) => statSync(join(ROOT, path), { throwIfNoEntry: false })?.isDirectory() ?? false

/** The files that the site serves as they are. They keep their path in the repository, where the development server finds them too. */
const DOWNLOADS = globSync(['docs/benchmarks/*.json', 'server/**/*.{conf,service,sh,yaml}'], { cwd: ROOT })

// VitePress takes a link with an unknown extension for a page.
process.env.VITE_EXTRA_EXTENSIONS = 'service,sh'

export function copyDownloads({ outDir }) {
  for (const file of DOWNLOADS) cpSync(join(ROOT, file), join(outDir, file))
}

/**
 * Where a link of a Markdown file leads on the site: to another page, to a download, or else to the repository.
 *
 * @returns undefined where there is no such place
 */
export function destination(file, href, repository) {
  if (/^([a-z]+:|#|\/)/.test(href)) return href
  const [, path, hash = ''] = /^([^#]*)(#.*)?$/.exec(href)
  const target = posix.join(dirname(file), path).replace(/\/$/, '')
  const route = routeOf(target) ?? routeOf(`${target}/README.md`)
  if (route !== undefined) return `/${route}.md${hash}`
  if (DOWNLOADS.includes(target)) return `/${target}`
  return repository && `${repository}/${isFolder(target) ? 'tree' : 'blob'}/main/${target}`
}

/** Teaches markdown-it to follow the links as they stand in the repository. */
export const followLinks = (repository) => (md) => {
  md.core.ruler.push('repository-links', ({ tokens, env }) => {
    const file = relative(ROOT, env.realPath ?? env.path)
    for (const { children } of tokens) {
      if (!children) continue
      let kept = true
      for (const token of children) {
        if (token.type === 'link_open') {
          const to = destination(file, token.attrGet('href'), repository)
          kept = to !== undefined
          if (kept) token.attrSet('href', to)
        }
        // A link that leads nowhere from here is plain text.
        if (!kept && /^link_/.test(token.type)) Object.assign(token, { type: 'text', content: '' })
      }
    }
  })
}
