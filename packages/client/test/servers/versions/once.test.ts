// Servers differ in how WATCH, WAIT and the replies of a transaction behave.
import '../durable/lost-connection.test.js'
