import { CleanupShell } from './cleanup-shell.js'

/**
 * Reads `+pid` and `-pid` from its standard input. The end of the input means that the process at the other end is
 * gone, however it went, so that what is still on the list has to go, too: each process and its group, because a
 * server that saves has a child. On Linux the rest of its session goes too, because a script's `timeout` leaves the
 * group. Written for /bin/sh because that starts in two milliseconds and one megabyte.
 */
const SCRIPT = `
trap '' INT TERM HUP
pids=''
while IFS= read -r line; do
  case $line in
    +*) pids="$pids \${line#+}" ;;
    -*) kept=''
        for pid in $pids; do [ "$pid" = "\${line#-}" ] || kept="$kept $pid"; done
        pids=$kept ;;
  esac
done
for pid in $pids; do kill -CONT "-$pid"; kill -KILL "-$pid"; done 2>/dev/null
kill_if_in_session() { case "$pids " in *" $5 "*) kill -KILL "$1" ;; esac; }
for pass in \${pids:+1 2 3}; do
  for file in /proc/[0-9]*/stat; do
    read -r stat <"$file" && kill_if_in_session "\${stat%% *}" \${stat##*) }
  done
done 2>/dev/null
[ $# -eq 0 ] && exit
tries=0
until rm -rf -- "$1" 2>/dev/null || [ $tries -ge 10 ]; do tries=$((tries + 1)); sleep 1; done
`

/** Kills the watched processes and removes a folder when this process ends, even by SIGKILL. */
export class Reaper {
  readonly #shell: CleanupShell

  constructor(folder?: string) {
    this.#shell = new CleanupShell(SCRIPT, ['switchmaster-reaper', ...(folder === undefined ? [] : [folder])], 'ignore')
  }

  get pid(): number | undefined {
    return this.#shell.pid
  }

  watch(pid: number): void {
    this.#shell.writeLine(`+${pid}`)
  }

  /** Call this as soon as a process has ended, because the kernel may give its ID to another. */
  forget(pid: number): void {
    this.#shell.writeLine(`-${pid}`)
  }

  /** Kills the processes that are still watched, and removes the folder. */
  close(): Promise<void> {
    return this.#shell.close()
  }
}
