// Servers differ in the ACL categories of their commands.
import '../local/client/application-user.test.js'
