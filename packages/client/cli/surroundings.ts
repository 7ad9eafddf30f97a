import type { Environment, ReadFile } from '#library/options/types.js'

/** The world outside, as the commands see it. */
export interface Surroundings {
  readonly env: Environment
  readonly readFile: ReadFile
  readonly stdout: (text: string) => void
  readonly stderr: (text: string) => void
  /**
   * For a command that goes on until somebody ends it: aborted by Ctrl-C, by SIGTERM, and when its reader has gone. Until
   * this is called, the first two end the process as usual.
   */
  readonly ending: () => AbortSignal
  /** How many columns the terminal has; `undefined` where the output goes elsewhere. */
  readonly columns: number | undefined
  /** The terminal, where there is one that can be drawn on. */
  readonly screen: Screen | undefined
}

/** A terminal. */
export interface Screen {
  readonly size: () => { readonly columns: number; readonly rows: number }
  readonly hasColours: boolean
  /** Calls `listener` whenever the size has changed; the returned function ends that. */
  readonly onResize: (listener: () => void) => () => void
}

/** 0: answered. 1: not answered, or something is wrong. 2: wrong usage. Others come from a program that was started. */
export type ExitCode = number
