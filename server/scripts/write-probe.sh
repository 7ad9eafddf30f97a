# shellcheck shell=sh
# Finds out whether a master accepts writes, without changing its data. The Helm test runs this file too, so it uses no other script.

# why_no_writes ASK...: prints why the server that this command asks does not accept writes, or nothing if it does.
why_no_writes() {
  local reply
  # Every version refuses or pauses an empty range like any other write. It creates no key, and reaches no replica and no AOF.
  reply=$("$@" SETRANGE __switchmaster__:probe 0 '' | sed -n '/^AUTH failed/d; /./p' | head -n 1)
  case $reply in
    '') echo 'no reply to a write: the server is paused, busy or unreachable' ;;
    # Redis checks the type of the key only after it has accepted the write. A renamed command proves nothing either way.
    [0-9]* | WRONGTYPE* | 'ERR unknown command'*) "$@" INFO | why_full ;;
    *) printf '%s\n' "$reply" ;;
  esac
}

# why_full: reads INFO. The buffers of a refused write are freed again, so a full server stays just below maxmemory, where it accepts
# the probe but no real value.
why_full() {
  awk -F : '
    { sub(/\r$/, ""); value[$1] = $2 }
    /^db[0-9]+:.*,expires=[1-9]/ { expiring = 1 }
    END {
      used = value["used_memory"] - value["mem_not_counted_for_evict"]
      limit = value["maxmemory"] + 0
      policy = value["maxmemory_policy"]
      evicts = policy ~ /^allkeys/ || (policy ~ /^volatile/ && expiring)
      if (limit && !evicts && used > limit * 0.99)
        printf "OOM: %.0f of the %.0f bytes of maxmemory are used, and no key can be evicted\n", used, limit
    }'
}
