/** Runs before a package is packed: npm would leave `catalog:` and `workspace:` in the dependencies, and nobody could install it. */
if (!process.env.npm_config_user_agent?.startsWith('pnpm/')) {
  console.error('Pack this package with `pnpm pack`: npm cannot resolve workspace dependency versions.')
  process.exit(1)
}
