import { colours, element, escaped } from './markup.js'

const STYLE = `${colours(':root')}
:root{color-scheme:light dark}body{margin:0 auto;max-width:976px;padding:16px 8px 48px;background:var(--paper);color:var(--ink);
font:15px/1.5 system-ui,sans-serif}h1{font-size:22px;margin:8px 0}h2{font-size:17px;margin:28px 0 6px}a{color:var(--master)}
p{margin:6px 0}.faint{color:var(--faint)}.passed{color:var(--good)}.failed{color:var(--lost)}.none{color:var(--stale)}
.scroll{overflow-x:auto}table{border-collapse:collapse;font-variant-numeric:tabular-nums}
th,td{text-align:left;padding:4px 14px 4px 0;border-bottom:1px solid var(--rule);vertical-align:top}th{font-weight:600}
td.number,th.number{text-align:right;white-space:nowrap}svg{display:block;max-width:100%;height:auto}.narrow{display:none}
@media(max-width:700px){.wide{display:none}.narrow{display:block}td,th{padding-right:8px;font-size:13px}th.number{white-space:normal}}`

/** The class that a verdict is coloured by. */
export const CLASSES = { passed: 'passed', failed: 'failed', 'no verdict': 'none' } as const

/** A cell: markup, or a number that is to stand under others. */
export type Cell = string | { readonly number: string }

const cell = (name: 'td' | 'th', content: Cell): string =>
  typeof content === 'string' ? element(name, {}, content) : element(name, { class: 'number' }, escaped(content.number))

export const tableOf = (headings: readonly Cell[], rows: readonly (readonly Cell[])[]): string => {
  const row = (name: 'td' | 'th', cells: readonly Cell[]): string =>
    element('tr', {}, ...cells.map((content) => cell(name, content)))
  const table = element('table', {}, row('th', headings), ...rows.map((cells) => row('td', cells)))
  return element('div', { class: 'scroll' }, table)
}

/** A whole page, which needs neither scripts nor anything beside it. */
export const pageOf = (title: string, ...content: readonly string[]): string =>
  [
    '<!doctype html><html lang="en"><head><meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width,initial-scale=1">',
    element('title', {}, escaped(title)),
    element('style', {}, STYLE),
    '</head><body>',
    element('h1', {}, escaped(title)),
    ...content,
    '</body></html>\n',
  ].join('\n')
