# shellcheck shell=sh
# Which sentinel to ask for a failover: one that sees a quorum and is not in TILT. One in TILT answers OK and acts half
# a minute later, when whatever was prepared for the failover is long over.

# pick_sentinel: prints the name of the first that will do.
pick_sentinel() { standings | awk '$2 == "fit" { print $1; exit }'; }

# standings: of all at once.
standings() {
  picks=$(mktemp -d "$RUN_DIR/picks.XXXXXX")
  pids=''
  for name in $(sentinel_names); do
    standing_of "$name" >"$picks/$name" &
    pids="$pids $!"
  done
  # shellcheck disable=SC2086 # a list of process ids
  wait $pids
  cat "$picks"/*
  rm -rf "$picks"
}

# standing_of sentinel-0: NAME fit|unfit leads|idle LINKED, which is how many replicas had a link to their master when it last asked them.
standing_of() {
  printf '%s\n' "SENTINEL CKQUORUM $MASTER_NAME" "SENTINEL MASTER $MASTER_NAME" "SENTINEL REPLICAS $MASTER_NAME" 'INFO sentinel' |
    ask_sentinel "$1" | awk -v name="$1" '
      /^OK / { quorum = 1 }
      /^sentinel_tilt:0/ { calm = 1 }
      before == "flags" { reached = $0 == "slave"; if (/failover_in_progress/) leads = 1 }
      before == "master-link-status" && reached && $0 == "ok" { linked++ }
      { before = $0 }
      END { print name, (quorum && calm ? "fit" : "unfit"), (leads ? "leads" : "idle"), linked + 0 }'
}
