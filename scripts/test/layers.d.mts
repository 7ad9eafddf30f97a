/** One file names another, be it for a type alone. Paths are from `src`. */
export interface Import {
  readonly from: string
  readonly to: string
}

/** What a package says of its layers, and what its files do. */
export interface Architecture {
  readonly page: string
  readonly layers: readonly (readonly string[])[]
  readonly sources: readonly string[]
  readonly imports: readonly Import[]
  /** The row of a file's layer; -1 where it has none. */
  readonly levelOf: (file: string) => number
  /** Those that import from a later row. */
  readonly upwards: (imports: readonly Import[]) => readonly Import[]
}

export function importsOf(name: string): Pick<Architecture, 'sources' | 'imports'>

export function architectureOf(name: 'client' | 'e2e'): Architecture

export function circlesIn(imports: readonly Import[]): readonly string[]
