# shellcheck shell=sh disable=SC2034,SC2154 # it shares variables with core-startup.sh
# Compares the nodes' copies of the data while no master serves. A node that waits must not listen, so it shows what it has on a board:
#   board NAME ADDRESS silent | STATE SINCE ROLE SAVED HISTORY OFFSET
# STATE is that of data_state, or "standby" for complete data on a node that must never be promoted. core-position.sh explains the rest.
# For a node without complete data, the position only says how far it may have confirmed writes.

# What this node shows, since when it waits, and when it last showed it to the sentinels.
board_text='' board_waiting_since='' board_shown_at=0
# The address that an operator's `recover` has chosen, while that command runs.
recovered_master=''

# These awk functions hold the rule for starting a cluster. Besides the boards' states, a node can be "running" with data that only
# Sentinel can compare, or "stale" if it is known to have nothing of its own.
# shellcheck disable=SC2016 # awk's variables
COPIES='
  function add_copy(name, text, word) {
    if (name in copy) return
    split(text, word, " ")
    copy[name] = word[1]; copy_role[name] = word[3]; copy_saved[name] = word[4] + 0; copy_offset[name] = word[6] + 0
    if (word[6] == "" || word[5] == "-") return
    history[name] = word[5]
    if (!(word[5] in began) || word[2] + 0 < began[word[5]]) began[word[5]] = word[2] + 0
  }
  function add_board(text) { text = $0; sub(/^board [^ ]* [^ ]* /, "", text); if (text != "silent") add_copy($2, text) }
  function grade(name) { return name == "" ? 0 : index("damaged incomplete standby data running", copy[name]) }
  # Clocks differ between machines, so they decide only between histories, or if a position is unknown.
  function is_ahead(one, other) {
    if (by_time || !(one in history) || !(other in history)) return copy_saved[one] > copy_saved[other]
    if (history[one] != history[other] && began[history[one]] == began[history[other]]) return copy_saved[one] > copy_saved[other]
    if (history[one] != history[other]) return began[history[one]] > began[history[other]]
    if ((copy_role[one] == "master") != (copy_role[other] == "master")) return copy_role[one] == "master"
    return copy_role[one] == "master" ? copy_saved[one] > copy_saved[other] : copy_offset[one] > copy_offset[other]
  }
  # A master was replaced if another node has a later history. A wrong clock alone would not also make its files as recent.
  function is_replaced(master, name) {
    for (name in history)
      if (master in history && history[name] != history[master] && is_ahead(name, master) && copy_saved[name] > copy_saved[master] - 5) return 1
    return 0
  }
  function is_better(one, other, preferred) {
    if (grade(one) != grade(other)) return grade(one) > grade(other)
    if (grade(one) && is_ahead(one, other) != is_ahead(other, one)) return is_ahead(one, other)
    return one == preferred || (other != preferred && one < other)
  }
  function best_copy(preferred, name, best) {
    for (name in copy) if (copy[name] == "data" && !(name in history)) by_time = 1
    for (name in copy) if (best == "" || is_better(name, best, preferred)) best = name
    # Incomplete files are those from before a resync, which can still be far newer than a complete copy.
    for (name in copy) if (copy[name] == "incomplete" && copy[best] != "running" && is_ahead(name, best) && copy_saved[name] > copy_saved[best] + 60) best = name
    return best
  }
  # A durable write is on two nodes. So the best copy has it if only one node is missing, unless the second has lost it since.
  function has_durable_writes(best, missing, name) {
    if (missing != 1 || copy[best] != "data") return !missing
    for (name in copy)
      if (copy[name] ~ /^(blank|damaged|incomplete)$/ && (!(name in history) || !(best in history) || is_ahead(name, best))) return 0
    return 1
  }
  function awaiting(names) { return "the newest data may exist only on" names ". Start what is missing, or run recover" }'

# update_board: sets board_text. Without persistence, a file is only left over from a full resync, and would bring deleted keys back.
update_board() {
  local state=blank
  [ "$data_persistence" = none ] || state=$(data_state)
  [ "$state" != data ] || state=$(role_of_complete_copy)
  board_text="$state $(position_of_files)"
}

# prepare_to_inherit: a node whose board showed no data must not load any. The file is kept, because an operator may have saved it.
# If it cannot be moved, the node starts as plain Redis would, because the others wait for it.
prepare_to_inherit() {
  [ "$data_persistence" != none ] || set_aside "$data_rdb" || log "WARNING: cannot move $data_rdb, so keys that were deleted since may return"
}

# --- The board on the sentinels ---
# A node names a connection to each sentinel, which changes no setting and ends by itself. `recover` answers in the same way.

# wait_is_brief: succeeds for some seconds after its first call. That is usually an ordinary start, which is short of CPU and needs no
# operator.
wait_is_brief() {
  read_clock
  [ "$REPLY" -lt $((${board_waiting_since:=$REPLY} + 8000)) ]
}

# show_board_to_sentinels: shows it for about five seconds, and sets recovered_master.
show_board_to_sentinels() {
  local sentinel name
  [ "$(date +%s)" -ge $((board_shown_at + 2)) ] || return 0
  board_shown_at=$(date +%s)
  name=$(echo "switchmaster-waiting $(address_of "$SELF") $board_text $MASTER_NAME" | tr ' ' ,)
  for sentinel in $(sentinel_names); do (ASK_TIMEOUT=5 ask_sentinel "$sentinel" -r 2 -i 5 CLIENT SETNAME "$name" >/dev/null &); done
  wait_is_brief || recovered_master=$(gather named_connections | sed -n 's/^recover //p' | head -n 1)
}

# gather_named_connections: is a group of gather. It asks only the sentinels that report a master, because a silent one takes a second.
gather_named_connections() {
  local sentinel
  for sentinel in $(echo "$sentinel_facts" | awk '$3 == "names" { print $2 }'); do start_request named_connections "$sentinel"; done
}

# named_connections SENTINEL: prints the boards of this master's nodes, and "recover ADDRESS". Any user can name a connection,
# so only those of the administrator and of the scripts' own user count.
named_connections() {
  ask_sentinel "$1" CLIENT LIST | awk -v nodes=" $(redis_names) " -v master="$MASTER_NAME" -v own="${host_sentinel_user:-default}" '
    (index($0 " ", " user=default ") || index($0 " ", " user=" own " ")) && match($0, / name=switchmaster-(waiting|recover),[^ ]*/) {
      split(substr($0, RSTART, RLENGTH), word, ",")
      if (word[1] ~ /recover/) print "recover", word[2]
      else if (word[9] == master || index(nodes, " " word[2] " ")) print "board", word[2], word[2], word[3], word[4], word[5], word[6], word[7], word[8]
    }'
}
