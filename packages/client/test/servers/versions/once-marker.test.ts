// The offsets and the permissions that the first write depends on differ between servers.
import '../durable/marker.test.js'
