import { findOnPath, SetupError, say, tryQuietly } from './shell.mjs'

/**
 * Debian starts what it installs. A Redis that comes that way must not start: it would hold port 6379 and outlive the tests.
 */
const aptGet = (name) => `
set -e
export DEBIAN_FRONTEND=noninteractive
policy=/usr/sbin/policy-rc.d
trap 'exit 130' INT TERM HUP
if [ ! -e "$policy" ]; then
  trap 'rm -f "$policy"' EXIT
  printf '#!/bin/sh\\nexit 101\\n' > "$policy"
  chmod 755 "$policy"
fi
install() { apt-get install -y --no-install-recommends ${name}; }
if ! install; then
  apt-get update || true
  install
fi
if [ -d /run/systemd/system ] && systemctl cat ${name} >/dev/null 2>&1; then systemctl disable ${name}; fi
`

// The other three never start a service on their own.
const managers = [
  { name: 'apt-get', needsRoot: true, command: (name) => ['sh', '-c', aptGet(name)] },
  { name: 'apk', needsRoot: true, command: (name) => ['apk', 'add', '--no-cache', name] },
  { name: 'dnf', needsRoot: true, command: (name) => ['dnf', 'install', '-y', name] },
  { name: 'brew', needsRoot: false, command: (name) => ['brew', 'install', name] },
]

/** What the package of a command is called, where that is not the command's own name. */
const PACKAGES = {
  'redis-server': { apk: 'redis', dnf: 'redis', brew: 'redis' },
  cc: { 'apt-get': 'build-essential', apk: 'build-base', dnf: 'gcc' },
}

/**
 * How a command can be installed on this machine.
 *
 * @param wanted the command
 * @param machine `has(name)`: is the command there; `isRoot`; `canSudo()`: does sudo work without a password
 * @returns the package manager and the command to run; no manager at all where none is known, no command where this user may not
 */
export function decideInstall(wanted, { has, isRoot, canSudo }) {
  const manager = managers.find(({ name }) => has(name))
  if (!manager) return { advice: `install it, so that ${wanted} is on PATH` }
  const { name, needsRoot } = manager
  const wantedPackage = PACKAGES[wanted]?.[name] ?? wanted
  const advice = `run \`${needsRoot ? 'sudo ' : ''}${name} ${name === 'apk' ? 'add' : 'install'} ${wantedPackage}\``
  const how = { name, package: wantedPackage, advice }
  const command = manager.command(wantedPackage)
  if (!needsRoot || isRoot) return { ...how, command }
  return canSudo() ? { ...how, command: ['sudo', '-n', ...command] } : how
}

/** Installs a command that is not on PATH, and says where it is then. `orElse` is what else the user may do. */
export function install(wanted, env, orElse = '') {
  const how = decideInstall(wanted, {
    has: (name) => findOnPath(name, env.PATH) !== undefined,
    isRoot: process.getuid?.() === 0,
    canSudo: () => tryQuietly('sudo', ['-n', 'true'], { env }).ok,
  })
  if (!how.command) throw new SetupError(`${wanted} was not found: ${how.advice}${orElse}.`)
  say(`installing ${how.package} with ${how.name}, because ${wanted} is not on PATH`)
  const [command, ...args] = how.command
  const { ok, output } = tryQuietly(command, args, { env })
  if (!ok) {
    process.stderr.write(output)
    throw new SetupError(`${how.name} failed to install ${how.package} (see its output above): ${how.advice}${orElse}.`)
  }
  const bin = findOnPath(wanted, env.PATH)
  if (!bin) throw new SetupError(`${how.name} installed ${how.package}, but ${wanted} is still not on PATH.`)
  return bin
}
