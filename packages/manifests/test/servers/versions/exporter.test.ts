// The exporter's rules and commands differ between server versions.
import '../night/exporter.test.js'
