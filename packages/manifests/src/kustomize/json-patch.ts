import library, { type JsonPatchError, type Operation } from 'fast-json-patch'
import { invalid } from './invalid.js'
import type { Json, JsonObject } from './json.js'

/** The library has further ones of its own. */
const OPERATIONS = ['add', 'remove', 'replace', 'move', 'copy', 'test']

/** Applies the operations of a JSON patch (RFC 6902) to `object`, in place. */
export const jsonPatch = (object: JsonObject, operations: readonly Json[], where: string): void => {
  // A patch can have several targets, which must not share its values.
  for (const operation of structuredClone(operations) as unknown as Operation[]) {
    // The library would return a new object for the empty path, and leave this one as it is.
    if (operation?.path === '') throw invalid(where, 'a JSON patch cannot replace the whole object.')
    if (!OPERATIONS.includes(operation?.op))
      throw invalid(where, `${JSON.stringify(operation?.op)} is not an operation of a JSON patch.`)
    try {
      library.applyOperation(object, operation, true)
    } catch (error) {
      // Its further lines quote the object, which may be a Secret.
      const [reason] = (error as JsonPatchError).message.split('\n')
      throw invalid(where, `the JSON patch fails at ${operation.op} ${operation.path}: ${reason}.`)
    }
  }
}
