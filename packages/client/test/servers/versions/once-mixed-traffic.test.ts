// The servers differ in what WAIT covers, in how scripts are replicated, and in which reads they track.
import '../durable/mixed-traffic.test.js'
