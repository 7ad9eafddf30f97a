import { printable } from '../../terminal/escape.js'

/** Text as it stands between tags, or in an attribute. */
export const escaped = (text: string): string =>
  printable(text).replace(
    /[&<>"]/g,
    (character) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' })[character] ?? '',
  )

/** An element of HTML or SVG. What is in it is markup already. */
export const element = (
  name: string,
  attributes: Readonly<Record<string, string | number>>,
  ...content: readonly string[]
): string => {
  const all = Object.entries(attributes).map(
    ([key, value]) => ` ${key}="${typeof value === 'number' ? Number(value.toFixed(1)) : escaped(value)}"`,
  )
  return content.length === 0 ? `<${name}${all.join('')}/>` : `<${name}${all.join('')}>${content.join('')}</${name}>`
}

/** One set of colours for everything that is drawn, and the same for a dark screen. */
const LIGHT = `--paper:#fff;--ink:#1c2128;--faint:#667080;--rule:#d5dae1;--master:#2563c9;--replica:#c3d3ea;--stale:#c2570c;
--fault:#6b4fb8;--lost:#cf1322;--good:#1a7f37;--acks:#2563c9;--errors:#c2570c`
const DARK = `--paper:#12161c;--ink:#e4e8ee;--faint:#98a2b1;--rule:#343c48;--master:#6ca0f6;--replica:#2c405f;--stale:#f0883e;
--fault:#a892ee;--lost:#ff6b66;--good:#57c46c;--acks:#6ca0f6;--errors:#f0883e`

/** The colours as variables of a selector. */
export const colours = (selector: string): string =>
  `${selector}{${LIGHT}}@media(prefers-color-scheme:dark){${selector}{${DARK}}}`
