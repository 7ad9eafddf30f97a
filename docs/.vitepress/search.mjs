/** How the search box ranks its results. VitePress sends the function to the browser as text, so it uses no outer names. */
export const searchOptions = {
  fuzzy: 0.2,
  prefix: true,
  combineWith: 'AND',
  boost: { title: 4, text: 2, titles: 1 },
  // The generated API pages repeat every term many times, and would otherwise outrank the guides.
  boostDocument: (id) => (/\/reference\/\w+(#|$)/.test(id) ? 0.001 : 1),
}
