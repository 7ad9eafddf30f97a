import { readFileSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { anchorOf } from '../../docs/.vitepress/anchor.mjs'

const proseOf = (file) => readFileSync(file, 'utf8').replace(/^(```+).*?^\1$/gms, '')
const textOf = (heading) => heading.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1').replace(/[`*]/g, '')
const anchorsOf = (file) => [...proseOf(file).matchAll(/^#+ (.+)$/gm)].map(([, heading]) => anchorOf(textOf(heading)))

export const leadsSomewhere = (folder, page, href) => {
  const [path, anchor] = href.split('#')
  const target = path === '' ? page : join(dirname(page), path)
  if (target.startsWith('..')) return false
  const stat = statSync(join(folder, target), { throwIfNoEntry: false })
  if (stat === undefined || anchor === undefined) return stat !== undefined
  return anchorsOf(join(folder, target, stat.isDirectory() ? 'README.md' : '')).includes(anchor)
}

/** The relative links and pictures of a page that lead to no file or heading inside `folder`. */
export const deadLinks = (folder, page) =>
  [...proseOf(join(folder, page)).matchAll(/\]\(([^)\s]+)\)|\b(?:src|srcset|href)="([^"]+)"/g)]
    .map(([, inMarkdown, inHtml]) => inMarkdown ?? inHtml)
    .filter((href) => !/^[a-z]+:/.test(href) && !leadsSomewhere(folder, page, href))
