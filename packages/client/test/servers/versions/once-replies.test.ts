// Each server has its own conversions and error texts in scripts.
import '../durable/replies.test.js'
