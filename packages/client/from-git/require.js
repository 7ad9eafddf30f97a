// An install from git replaces this folder with the built client (scripts/prepare.mjs). These files remain if that step is skipped.
throw new Error(
  '@switchmaster/client has no code, because the package manager skipped its build step, the "prepare" script. ' +
    'Run "npm run pack" in a clone of its repository and install the tarball, or allow install scripts and install it again.',
)
