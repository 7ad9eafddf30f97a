// Servers differ in how they serve and count blocked clients.
import '../durable/waiting-pops.test.js'
