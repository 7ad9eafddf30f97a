// API Extractor needs the JavaScript compiler, so this module queries the native compiler through its own API.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { SyntaxKind } from 'typescript/ast'
import { API, SignatureKind, SymbolFlags } from 'typescript/sync'

/** A generic type can expand without ever repeating itself. */
const MAX_DEPTH = 10

const PRIMITIVES = new Set(['string', 'number', 'true', 'false'])

const isOwn = (symbol) => symbol.declarations.some(({ path }) => !path.includes('/node_modules/'))

const isHidden = ({ kind }) => kind === SyntaxKind.ProtectedKeyword || kind === SyntaxKind.PrivateKeyword

/** Members inherited from another package, such as the commands of ioredis, are that package's to keep. */
const isPublicMember = (member) =>
  !/^(__|#|prototype$)/.test(member.name) &&
  (member.declarations.length === 0 || (isOwn(member) && !member.declarations[0].resolve()?.modifiers?.some(isHidden)))

/**
 * Lists what an application can reach from a type: members, parameters, results, and the literals and primitives of
 * each. `isWanted(path, symbol)` decides whether to descend into a nested type.
 */
function describe(checker, start, startPath, isWanted) {
  const lines = []
  const visit = (type, path, ancestors) => {
    if (type === undefined || ancestors.includes(type.id) || ancestors.length > MAX_DEPTH) return
    if (type.isStringLiteralType()) return void lines.push(`${path} = '${type.value}'`)
    const named = type.getAliasSymbol() ?? type.getSymbol()
    const next = (inner, suffix) => visit(inner, `${path}${suffix}`, [...ancestors, type.id])
    if (ancestors.length > 0 && !isWanted(path, named)) return
    if (type.isUnionType() || type.isIntersectionType()) return void type.getTypes().map((each) => next(each, ''))
    if (!type.isObjectType()) {
      const name = checker.typeToString(type)
      return void (PRIMITIVES.has(name) && lines.push(`${path} = ${name}`))
    }
    const symbol = type.getSymbol()
    const isMapped = symbol?.name === '__type'
    if (!isMapped && !(symbol && isOwn(symbol))) {
      // An array, a tuple, a promise or an emitter of another package: only its type arguments are ours.
      return void (type.isTypeReference() && checker.getTypeArguments(type).map((each) => next(each, '[]')))
    }
    for (const member of checker.getPropertiesOfType(type).filter(isPublicMember)) {
      lines.push(`${path}.${member.name}`)
      next(checker.getTypeOfSymbol(member), `.${member.name}`)
    }
    for (const signature of checker.getSignaturesOfType(type, SignatureKind.Call)) {
      signature.getParameters().map((parameter, index) => next(checker.getTypeOfSymbol(parameter), `(${index})`))
      next(checker.getReturnTypeOfSignature(signature), '()')
    }
  }
  visit(start, startPath, [])
  return lines
}

/**
 * Lists the exported types of a package's entry points, given as `{ subpath: declaration file }`.
 * An exported type is described once, under its own name. With a snapshot, exactly the paths of the snapshot are followed
 * instead, so that neither a new type nor a newly exported one changes the result.
 */
export function typesOf(entries, snapshot, followsAll = false) {
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-surface-'))
  const config = join(folder, 'tsconfig.json')
  const typeRoots = [join(import.meta.dirname, '../../node_modules/@types')]
  const compilerOptions = { strict: true, module: 'nodenext', target: 'esnext', types: ['node'], typeRoots }
  writeFileSync(config, JSON.stringify({ compilerOptions, files: Object.values(entries) }))
  const api = new API({ cwd: folder })
  try {
    const { program, checker } = api.createSnapshot({ openProjects: [config] }).getConfiguredProject(config)
    const exported = Object.entries(entries).flatMap(([subpath, file]) =>
      checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file))).map((alias) => ({
        subpath,
        name: alias.name,
        symbol: alias.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(alias) : alias,
      })),
    )
    const exportedIds = new Set(exported.map(({ symbol }) => symbol.id))
    const isWanted = (path, symbol) =>
      followsAll ||
      (snapshot ? snapshot.some((line) => line !== path && line.startsWith(path)) : !exportedIds.has(symbol?.id))
    const typeOf = (symbol) =>
      symbol.flags & SymbolFlags.Type ? checker.getDeclaredTypeOfSymbol(symbol) : checker.getTypeOfSymbol(symbol)
    return exported.flatMap(({ subpath, name, symbol }) => [
      `declaration ${subpath} ${name}`,
      ...(isOwn(symbol) && !['default', 'module.exports'].includes(name)
        ? describe(checker, typeOf(symbol), `type ${name}`, isWanted)
        : []),
    ])
  } finally {
    api.close()
    rmSync(folder, { recursive: true })
  }
}

/** Lists everything inside one type that a declaration file exports. */
export const membersOf = (file, type) =>
  typesOf({ '.': file }, undefined, true).filter((line) => line.startsWith(`type ${type}.`))
