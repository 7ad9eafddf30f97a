/** A number of the command line, from 1 up. */
export const wholeNumber = (name: string, text: string): number => {
  const number = Number(text)
  if (Number.isInteger(number) && number >= 1) return number
  throw new Error(`Expected --${name} to be a whole number from 1 up, got ${text}.`)
}

/** The items of a flag's value, separated by commas. */
export const listOf = (text: string): readonly string[] => text.split(',').map((item) => item.trim())
