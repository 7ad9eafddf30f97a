import { readFileSync } from 'node:fs'
import { posix } from 'node:path'

const api = (name, title) => ({ file: `docs/reference/${name}.md`, route: `reference/${name}`, title })

/** Reads a heading of the home page, and the list of links below it. */
const sectionOf = (text) => ({
  title: text.split('\n')[0].trim(),
  pages: [...text.matchAll(/^- \[(.+)\]\((.+)\)/gm)].map(([, title, path]) => ({
    file: posix.join('docs', path),
    route: posix.basename(path, '.md').toLowerCase(),
    title,
  })),
})

/** The site's navigation: each page's file, route and title. The home page owns it, because readers of the files need it too. */
export const SECTIONS = [
  ...readFileSync(new URL('../index.md', import.meta.url), 'utf8')
    .split(/^## /m)
    .slice(1)
    .map(sectionOf),
  {
    // `npm run site` generates these pages from the doc comments.
    title: 'API',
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
