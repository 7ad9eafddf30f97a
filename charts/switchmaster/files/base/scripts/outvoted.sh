# shellcheck shell=sh
# A sentinel that is made to forget (SENTINEL RESET) while it leads a failover goes back to the master before, at the epoch of
# the new one. Of two masters at one epoch each sentinel believes its own, and where the old one is dead it hears of nothing
# else: it would name it for ever, and be missing from every vote.

# outvoted ADDRESS EPOCH FACTS: prints the other master that a majority of the sentinels names at this epoch or a newer one, if that
# is how a pod is known here. The addresses may have changed since the others started: that is no reason to go back to an old one.
outvoted() {
  other=$(echo "$3" | awk -v own="$1" -v epoch="$2" -v majority="$(majority)" '
    $1 == "sentinel" && $3 == "names" && $4 != own && $5 + 0 >= epoch + 0 && ++votes[$4] == majority { print $4 }')
  [ -z "$(name_of "$other")" ] || echo "$other"
}

# correct: two looks in a row, because a sentinel may be the last to hear of a failover.
named_otherwise=''
correct() {
  # shellcheck disable=SC2046 # sentinel NAME names ADDRESS EPOCH
  set -- $(sentinel_fact "$SELF")
  # Nothing at all where the pod had no memory left to ask.
  [ "${3:-}" = names ] || return 0
  named=$(outvoted "$4" "$5" "$(gather sentinels)")
  if [ -n "$named" ] && [ "$named" = "$named_otherwise" ]; then
    log "restarting: the other sentinels report $named as master, not $4"
    near_sentinel SHUTDOWN
  fi
  named_otherwise=$named
}
