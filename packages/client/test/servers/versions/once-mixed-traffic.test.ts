// The servers differ in what WAIT covers, in how scripts are replicated, and in which reads they track.
import '../once/mixed-traffic.test.js'
