// Node.js checks named imports before it runs a module, so a thrown error would be hidden by a missing export.
import 'the package manager skipped the build step, the "prepare" script; install the tarball from "npm run pack" instead'
