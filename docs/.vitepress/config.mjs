import { globSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitepress'
import { anchorOf } from './anchor.mjs'
import { copyDownloads, followLinks } from './links.mjs'
import { routeOf, SECTIONS } from './pages.mjs'
import { miniSearch } from './search.mjs'
import { stackWideTables } from './tables.mjs'

const root = fileURLToPath(new URL('../..', import.meta.url))
const { GITHUB_SERVER_URL = 'https://github.com', GITHUB_REPOSITORY, SITE_BASE = '/' } = process.env
const repository = GITHUB_REPOSITORY && `${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}`

const isPage = (file) => routeOf(file) !== undefined
const others = globSync('**/*.md', { cwd: root, exclude: (name) => /node_modules|dist$/.test(`${name}`) }).filter(
  (file) => !isPage(file),
)

/** The changelog is outside this folder, and would look for Vue beside itself. */
const vueFromHere = {
  name: 'vue-from-here',
  enforce: 'pre',
  resolveId(id, importer, options) {
    if (/^vue(\/|$)/.test(id) && importer?.endsWith('.md'))
      return this.resolve(id, fileURLToPath(import.meta.url), options)
  },
}

/** Where the machine is busy, Shiki would stop in the middle of a line, and colour the rest of it like its first word. */
const untilTheEnd = {
  preprocess(_code, options) {
    options.tokenizeTimeLimit = 0
  },
}

/** Vue would evaluate the braces of a Helm template in inline code. */
const literalCode = (md) => {
  const render = md.renderer.rules.code_inline
  md.renderer.rules.code_inline = (...args) => render(...args).replace('<code', '<code v-pre')
}

const linkTo = ({ route }) => `/${route.replace(/index$/, '')}`

const nav = SECTIONS.map(({ title, pages }) => {
  const links = pages.map(linkTo)
  return { text: title, link: links[0], activeMatch: `^(${links.join('|')})$` }
})

export default defineConfig({
  title: 'Switchmaster',
  description:
    'Redis Sentinel for Node.js: a client that survives failovers, Kubernetes manifests, and a test harness.',
  lang: 'en',
  base: SITE_BASE,
  cleanUrls: true,
  srcDir: '..',
  srcExclude: others,
  outDir: './dist',
  cacheDir: './node_modules/.vitepress',
  rewrites: (file) => `${routeOf(file) ?? file.replace(/\.md$/, '')}.md`,
  buildEnd: copyDownloads,
  // Otherwise every page embeds the list of all pages.
  metaChunk: true,
  vite: {
    publicDir: fileURLToPath(new URL('../public', import.meta.url)),
    plugins: [vueFromHere],
  },
  head: [['link', { rel: 'icon', type: 'image/svg+xml', href: `${SITE_BASE}mark.svg` }]],
  markdown: {
    anchor: { slugify: anchorOf },
    config: (md) => md.use(followLinks(repository)).use(literalCode).use(stackWideTables),
    codeTransformers: [untilTheEnd],
    theme: { light: 'github-light', dark: 'github-dark-dimmed' },
  },
  themeConfig: {
    logo: '/mark.svg',
    search: { provider: 'local', options: { miniSearch } },
    outline: { level: [2, 3], label: 'On this page' },
    nav,
    sidebar: SECTIONS.map(({ title, pages }) => ({
      text: title,
      // VitePress opens the section of the current page.
      collapsed: true,
      items: pages.map((page) => ({ text: page.title, link: linkTo(page) })),
    })),
    socialLinks: repository ? [{ icon: 'github', link: repository }] : undefined,
  },
})
