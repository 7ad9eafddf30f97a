// Servers differ in how WATCH, WAIT and the replies of a transaction behave.
import '../local/client/once/lost-connection.test.js'
