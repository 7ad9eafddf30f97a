import { ADDRESS, COMMANDS, type CommandName, OPTIONS, type OptionHelp, type OptionName } from './commands.js'

export const SHELLS = ['bash', 'zsh', 'fish'] as const

export type Shell = (typeof SHELLS)[number]

const NAMES = Object.keys(COMMANDS) as CommandName[]

const optionsOf = (command: CommandName): OptionName[] => [...COMMANDS[command].options, ...ADDRESS]

const flagsOf = (command: CommandName): string =>
  [...optionsOf(command), 'help', 'version'].map((name) => `--${name}`).join(' ')

const cases = (indent: string, wordsOf: (command: CommandName) => string): string =>
  NAMES.map((name) => `${indent}${name}) ${wordsOf(name)} ;;`).join('\n')

const bash = (): string => `_switchmaster() {
  local word=\${COMP_WORDS[COMP_CWORD]} words
  case \${COMP_WORDS[1]} in
${cases('    ', (name) => `words='${[flagsOf(name), ...(name === 'completion' ? SHELLS : [])].join(' ')}'`)}
  esac
  [ "$COMP_CWORD" -gt 1 ] || words='${NAMES.join(' ')} --help --version'
  COMPREPLY=($(compgen -W "$words" -- "$word"))
}
complete -o default -F _switchmaster switchmaster
`

const quoted = (text: string): string => text.replaceAll("'", "'\\''")

const zsh = (): string => `#compdef switchmaster
_switchmaster() {
  local -a commands options
  commands=(
${NAMES.map((name) => `    '${name}:${quoted(COMMANDS[name].summary)}'`).join('\n')}
  )
  if (( CURRENT == 2 )); then
    _describe command commands
    return
  fi
  case $words[2] in
${cases('    ', (name) => `options=(${flagsOf(name)}${name === 'completion' ? ` ${SHELLS.join(' ')}` : ''})`)}
  esac
  compadd -- $options
}
compdef _switchmaster switchmaster
`

const fish = (): string => {
  const line = (rest: string): string => `complete -c switchmaster ${rest}`
  const option = (command: CommandName, name: OptionName): string => {
    const { value, summary }: OptionHelp = OPTIONS[name]
    const flags = `-l ${name}${value ? ' -r' : ''}`
    return line(`-n '__fish_seen_subcommand_from ${command}' ${flags} -d '${quoted(summary)}'`)
  }
  return [
    line('-f'),
    line('-s h -l help'),
    line('-s v -l version'),
    ...NAMES.map((name) => line(`-n __fish_use_subcommand -a ${name} -d '${quoted(COMMANDS[name].summary)}'`)),
    ...NAMES.flatMap((command) => optionsOf(command).map((name) => option(command, name))),
    line(`-n '__fish_seen_subcommand_from completion' -a '${SHELLS.join(' ')}'`),
    '',
  ].join('\n')
}

/** A script that teaches a shell the commands and their options. */
export const completion = (shell: Shell): string => ({ bash, zsh, fish })[shell]()
