// Servers differ in the ACL categories of their commands.
import '../credentials/application-user.test.js'
