import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { root } from '../setup/paths.mjs'

// The manual has no public address, so a package carries every page and picture that its own pages lead to.

/** Where a package keeps its copies, under their paths in the repository. */
export const COPIES = 'docs/manual'

/** A block of code, which stays as it is, or the path of a relative link or picture. */
const CODE_OR_PATH = /^(```+).*?^\1$|(?<=\]\(|\b(?:src|srcset|href)=")(?![a-z]+:)[^)\s"#]+/gms

const filesIn = (path) =>
  statSync(path).isDirectory() ? readdirSync(path).flatMap((name) => filesIn(join(path, name))) : [path]

/** The files to add to the package in `folder` or to replace in it, by their paths there, so that no link leaves it. */
export function manualOf(folder) {
  const listed = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).files
  const shipped = listed.map((path) => join(folder, path)).filter(existsSync)
  const isShipped = (file) => shipped.some((path) => `${file}/`.startsWith(`${path}/`))
  const placeOf = (file) => (isShipped(file) ? relative(folder, file) : join(COPIES, relative(root, file)))
  const needed = new Set(shipped.flatMap(filesIn).filter((file) => file.endsWith('.md')))

  const relinked = (page) =>
    readFileSync(page, 'utf8').replace(CODE_OR_PATH, (path, fence) => {
      if (fence) return path
      const linked = join(dirname(page), path)
      const target = [join(linked, 'README.md'), linked].find(existsSync)
      // The tests report a dead link; it should not keep anyone from packing.
      if (!target) return path
      if (!isShipped(target)) for (const file of filesIn(target)) needed.add(file)
      return relative(dirname(placeOf(page)), placeOf(target)) || '.'
    })

  const files = new Map()
  // The loop also visits the files that `relinked` adds.
  for (const file of needed) files.set(placeOf(file), file.endsWith('.md') ? relinked(file) : readFileSync(file))
  return files
}

/** Writes pairs of a path and its contents below `folder`. */
export function writeFiles(folder, files) {
  for (const [path, contents] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), contents)
  }
}
