# shellcheck shell=sh disable=SC2154 # core.sh declares conf_lines
# The limit of a replica's buffer on a supervised server. A full resync starts over if the writes during it exceed that limit, and
# Redis' default is the same for any amount of data.

. "$SCRIPTS/core-memory.sh"

# A derived limit is never below these defaults of Redis.
MIN_HARD_LIMIT=$((256 * 1024 * 1024)) MIN_SOFT_LIMIT=$((64 * 1024 * 1024))

# available_memory: prints the bytes of the machine, or of this container or service if it has a limit.
available_memory() {
  {
    cat /proc/meminfo "/sys/fs/cgroup$(sed -n 's/^0:://p' /proc/self/cgroup)/memory.max" /sys/fs/cgroup/memory/memory.limit_in_bytes
  } 2>/dev/null | awk '$1 == "MemTotal:" { bytes = $2 * 1024 } /^[0-9]+$/ && $1 < bytes { bytes = $1 } END { printf "%.0f\n", bytes }'
}

# replica_buffer_limit: prints the user's directive, or else a derived one. CONFIG REWRITE saves a derived directive like any other, so
# the state file "derived" lists them.
replica_buffer_limit() {
  local derived settings directive bytes
  derived=$(cat "$STATE_DIR/derived" 2>/dev/null)
  settings=$(printf '%s\n' "$conf_lines" | grep -vxF "${derived:-none}")
  directive=$(printf '%s\n' "$settings" | grep -iE '^client-output-buffer-limit .*(replica|slave)' | tail -n 1 | tr -d "\"'")
  if [ -z "$directive" ]; then
    bytes=$(printf '%s\n' "$settings" | MEMORY_IS_SHARED=yes MEMORY_LIMIT_BYTES=$(available_memory) memory_settings | awk '$2 == "replica" { print $3 }')
    [ "${bytes:-0}" -gt "$MIN_SOFT_LIMIT" ] || bytes=$MIN_SOFT_LIMIT
    # The server saves an odd number as it is, and would give a round one a unit.
    directive="client-output-buffer-limit replica $(((bytes > MIN_HARD_LIMIT ? bytes : MIN_HARD_LIMIT) | 1)) $((bytes | 1)) 60"
    case $derived in *"$directive"*) ;; *) write_state derived "${derived:+$derived$NEWLINE}$directive" 2>/dev/null ;; esac
  fi
  echo "$directive"
}
