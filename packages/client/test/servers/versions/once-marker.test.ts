// The offsets and the permissions that the first write depends on differ between servers.
import '../once/marker.test.js'
