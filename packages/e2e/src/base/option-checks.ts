import { HarnessError } from './errors.js'

/** Every key of an options type, so that the compiler notices an option that was added to the type alone. */
export type OptionNames<Options> = { readonly [Name in keyof Options]-?: true }

/** Emits a process warning for each unknown option. It does not throw, because existing tests may pass extra keys. */
export const warnOfUnknownOptions = <Options extends object>(
  call: string,
  options: Options,
  known: OptionNames<NoInfer<Options>>,
): void => {
  for (const name of Object.keys(options)) {
    if (Object.hasOwn(known, name)) continue
    const message = `${call} ignores the unknown option ${name}. Its options are ${Object.keys(known).join(', ')}.`
    process.emitWarning(message, { code: 'SWITCHMASTER_UNKNOWN_OPTION' })
  }
}

/** Throws `OPTIONS_INVALID` if an option is set to anything but one of its choices. */
export const checkChoice = (name: string, value: unknown, choices: readonly string[]): void => {
  if (value === undefined || value === null || choices.includes(String(value))) return
  throw new HarnessError('OPTIONS_INVALID', `Expected ${name} to be one of ${choices.join(', ')}, got '${value}'.`)
}
