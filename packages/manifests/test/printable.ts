/** A password of all 95 printable characters. It begins with a blank. */
export const PRINTABLE = String.fromCharCode(...Array.from({ length: 95 }, (_, index) => 32 + index))

/** Another one, which ends with the blank. */
export const BACKWARDS = [...PRINTABLE].reverse().join('')
