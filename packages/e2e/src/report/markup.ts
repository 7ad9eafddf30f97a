import { printable } from '../terminal/escape.js'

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
