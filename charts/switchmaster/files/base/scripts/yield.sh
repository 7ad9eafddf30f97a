# shellcheck shell=sh disable=SC2154
# A pod that the sentinels name, and that must not be master: it asks for the failover that they would begin after down-after.

# whom_to_ask: standings in (pick-sentinel.sh), one verdict out:
#   ask NAME
#   under-way   a second sentinel that is asked during the first one's failover would begin another
#   too-early   a sentinel chooses by the offsets that it saw last. Those from before the master's end do not tell who has most
#   nobody
whom_to_ask() {
  awk '
    $3 == "leads" { led = 1 }
    $2 == "fit" { fit = 1; if ($4 == 0 && name == "") name = $1 }
    END { print (led ? "under-way" : name != "" ? "ask " name : fit ? "too-early" : "nobody") }'
}

# in_nobodys_way ADDRESS: reads SENTINEL MASTER: it still names that one, and the sentinels are not about to hold an election of their own,
# nor in the middle of it. They hear of a failover that was asked for when it has promoted, a second later.
in_nobodys_way() {
  awk -v address="$1" '
    { value[before] = $0; before = $0 }
    END {
      down_for = value["last-ping-sent"] - value["down-after-milliseconds"]
      exit !(value["ip"] ":" value["port"] == address && (down_for < -1000 || down_for > 3000))
    }'
}

# In a file, for the container that comes next.
may_ask_again() { read_line "$RUN_DIR/ask-again-at" && [ "$(date +%s)" -ge "${line:-0}" ]; }
ask_again_in() { echo $(($(date +%s) + $1)) >"$RUN_DIR/ask-again-at"; }

# yield REASON: asks once, and again when that has had its time.
yield() {
  say "REQUESTING FAILOVER: $1"
  may_ask_again || return 0
  # Sentinels ask each replica once a second.
  asked_by=$(($(date +%s) + 2))
  while whom=$(standings | whom_to_ask) && [ "$whom" = too-early ] && [ "$(date +%s)" -le "$asked_by" ]; do sleep 0.05; done
  case $whom in
    nobody) say 'WAITING: no sentinel can run a failover (no quorum, or TILT mode)' ;;
    under-way) ask_again_in 2 ;;
    ask\ *) ask_for_failover "${whom#ask }" ;;
  esac
}

ask_for_failover() {
  # Where somebody is silent, what the others have said is seconds old by now.
  ask_sentinel "$1" SENTINEL MASTER "$MASTER_NAME" | in_nobodys_way "$(address_of "$SELF")" || return 0
  answer=$(ask_sentinel "$1" SENTINEL FAILOVER "$MASTER_NAME")
  log "asked $1 for a failover: ${answer:-no reply}"
  case $answer in
    OK | *INPROG*) ask_again_in 5 ;;
    *) ask_again_in 1 ;;
  esac
}
