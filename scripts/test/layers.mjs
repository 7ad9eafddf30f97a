import { globSync, readFileSync } from 'node:fs'
import { dirname, join, normalize } from 'node:path'
import { root } from '../setup/paths.mjs'

/** Reads the source files of a package, and the imports between them. */
export const importsOf = (name) => {
  const src = join(root, 'packages', name, 'src')
  const sources = globSync('**/*.{ts,mts}', { cwd: src })
  const imports = sources.flatMap((from) => {
    const text = readFileSync(join(src, from), 'utf8')
    return [...text.matchAll(/(?:from|import)\(? ?'(\.[^']+)'/g)].map(([, to]) => ({
      from,
      to: normalize(join(dirname(from), to)).replace(/\.(m?)js$/, '.$1ts'),
    }))
  })
  return { sources, imports }
}

/** Reads the layers in the `ARCHITECTURE.md` of a package, each of which may use those before it, and its imports. */
export const architectureOf = (name) => {
  const folder = join(root, 'packages', name)
  const page = readFileSync(join(folder, 'ARCHITECTURE.md'), 'utf8')
  const layers = [...page.matchAll(/^\| (`[^|]+`) \| /gm)].map(([, names]) =>
    names.split(', ').map((each) => each.slice(1, -1)),
  )
  const { sources, imports } = importsOf(name)
  const levelOf = (file) => layers.findIndex((names) => names.includes(file.split('/')[0]))
  const upwards = (all) => all.filter(({ from, to }) => levelOf(to) > levelOf(from))
  return { page, layers, sources, imports, levelOf, upwards }
}

/** Ways by which a file imports itself, as `a.ts > b.ts > a.ts`: at least one of each knot. */
export const circlesIn = (imports) => {
  const byFile = Map.groupBy(imports, ({ from }) => from)
  const seen = new Set()
  const follow = (file, way) => {
    if (way.includes(file)) return [[...way.slice(way.indexOf(file)), file].join(' > ')]
    if (seen.has(file)) return []
    seen.add(file)
    return (byFile.get(file) ?? []).flatMap(({ to }) => follow(to, [...way, file]))
  }
  return [...byFile.keys()].flatMap((file) => follow(file, []))
}
