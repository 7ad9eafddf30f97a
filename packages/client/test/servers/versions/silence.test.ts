// Servers differ in CLIENT LIST, in what they pause, and in the permissions that the checks need.
import '../connection/networks/silence.test.js'
