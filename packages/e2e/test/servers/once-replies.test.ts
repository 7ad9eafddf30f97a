// Each server has its own conversions and error texts in scripts.
import '../local/client/once/replies.test.js'
