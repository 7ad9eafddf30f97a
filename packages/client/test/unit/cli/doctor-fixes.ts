import { CHECKS, SUGGESTIONS } from '../../../cli/doctor/checks.js'

interface Fix {
  readonly code: string
  readonly command: string
  /** The kind of server, if the check has a separate command for it. */
  readonly kind?: string
}

/** Every command that `doctor` can print, with its placeholders. */
export const FIXES: readonly Fix[] = [...CHECKS, ...SUGGESTIONS].flatMap(
  ({ code, command, commandFor = {}, variants = {} }) => [
    { code, command },
    ...Object.entries(commandFor).map(([kind, other]) => ({ code, command: other, kind })),
    ...Object.values(variants).map((variant) => ({ code, command: variant.command })),
  ],
)
