// Each server has its own conversions and error texts in scripts.
import '../once/replies.test.js'
