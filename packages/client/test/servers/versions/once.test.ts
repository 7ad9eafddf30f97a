// Servers differ in how WATCH, WAIT and the replies of a transaction behave.
import '../once/lost-connection.test.js'
