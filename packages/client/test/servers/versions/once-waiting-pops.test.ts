// Servers differ in how they serve and count blocked clients.
import '../once/waiting-pops.test.js'
