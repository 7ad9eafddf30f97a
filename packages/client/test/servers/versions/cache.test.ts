// Servers differ in where they put an invalidation, and in whether hash fields can expire.
import '../cache/replies.test.js'
