// VitePress sends these functions to the browser as text, so they must not use names from outside themselves.

/** Indexes and searches a plural as its singular, so that "retry" and "timeout" find "Retries" and "Timeouts". */
const processTerm = (term) =>
  term
    .toLowerCase()
    .replace(/(?<=..)ies$/, 'y')
    .replace(/(?<=..[^s])s$/, '')

/**
 * The generated API pages repeat every term many times, and would otherwise outrank the guides. The top of a page, which
 * has no headings above it, counts for more than a section, so that a page about a term beats a passage about it.
 */
const boostDocument = (id, _term, { titles }) => {
  if (/\/reference\/(client|e2e|manifests)\//.test(id)) return 0.001
  return titles.length === 0 ? 1.5 : 1
}

export const miniSearch = {
  options: { processTerm },
  searchOptions: { fuzzy: 0.2, prefix: true, boost: { title: 4, text: 2, titles: 1 }, boostDocument },
}
