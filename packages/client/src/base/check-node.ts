// An entry point imports this before the files that an old Node.js could not even parse.
import { checkNode } from './node-version.js'

checkNode()
