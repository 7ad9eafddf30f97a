# shellcheck shell=sh
# Gives an election current offsets, and repeats one that had no winner. When a machine takes a sentinel with it, the other two can each
# vote for themselves, and Sentinel would try again only after twice failover-timeout. The hook collects the sentinels' real votes at a
# new epoch, as its own sentinel would, and then lets that one fail over. That changes no setting, so it can be killed at any point.
# Needs core-failover.sh.
# shellcheck disable=SC2154 # the caller's variables, and those of read_view

# A winner requests its failover within this time or not at all, and any other candidate waits a second longer for that.
MANDATE_MS=2000

# shorten_polls SENTINEL: fails if it does not reply. By default, a sentinel reads the replicas' offsets every ten seconds, and the leader
# does not wait for new ones. It would prefer a lagging replica to a complete one that stalls during the election. It would also find a
# synced replica ineligible for that long. No configuration file can hold this period.
shorten_polls() {
  local reply
  reply=$(ASK_TIMEOUT=10 ask_sentinel "$1" SENTINEL DEBUG INFO-PERIOD 1000)
  case $reply in
    '') return 1 ;;
    # Redis 6.2 has no SENTINEL DEBUG.
    OK | *nknown*subcommand*) ;;
    *) log "WARNING: a lagging replica may be promoted, and a tied election will cost 11 s, because SENTINEL DEBUG failed: $reply" ;;
  esac
}

# may_fail_over SENTINEL: no master has an empty name, so this only tests the permission.
may_fail_over() {
  case $(ask_sentinel "$1" SENTINEL FAILOVER '') in
    NOPERM*) log_once 'WARNING: a tied election is not repeated, because the sentinel-user lacks +sentinel|failover'; return 1 ;;
  esac
}

# retry_election SENTINEL: tries for as long as Sentinel's own election lasts by default. The caller defines current_epoch.
retry_election() {
  local ballots previous='' settles_at=0 epoch verdict deadline
  # Votes without a failover would only postpone the voters' own next election.
  may_fail_over "$1" || return
  read_clock && deadline=$((REPLY + 10000))
  while is_before "$deadline"; do
    ASK_TIMEOUT=3 read_view "$1" || { sleep 1 && continue; }
    case $view_master/$view_flags in *failover_in_progress*) return ;; "$old_master"/*s_down*) ;; *) return ;; esac
    # A rival that read the same ballots must ask at the same epoch, so that it is refused.
    epoch=$(current_epoch)
    ballots=$(read_ballots)
    [ "$ballots" = "$previous" ] || { read_clock && settles_at=$((REPLY + MANDATE_MS + 1000)) previous=$ballots; }
    verdict=$(echo "$ballots" | judge_ballots "$epoch" "$([ "$view_read_at" -lt "$settles_at" ] || echo settled)")
    case $verdict in
      stand\ *)
        if echo "$ballots" | collect_votes "${verdict#* }" && has_mandate; then
          log "won the repeated election at epoch ${verdict#* }, and requested the failover: $(ask_sentinel "$1" SENTINEL FAILOVER "$MASTER_NAME")"
          return
        fi
        # If no vote was cast, the failover of another master has taken that epoch.
        [ "$(read_ballots)" != "$ballots" ] || { sleep 0.1 && continue; }
        log "did not win the repeated election at epoch ${verdict#* }"
        sleep $((MANDATE_MS / 1000))
        ;;
      *) log_once "not repeating the election: ${verdict#* }" ;;
    esac
    sleep 1
  done
}

# has_mandate: counts the votes again. Saving them can take long, and a request that comes late could replace the next master.
has_mandate() {
  local deadline
  read_clock && deadline=$((REPLY + MANDATE_MS))
  read_ballots | awk -v self="$view_id" -v majority="$view_majority" '
    $3 "" != self || $5 == "leads" || $5 == "moved" { has_rival = 1 }
    END { exit has_rival || NR < majority + 0 }' && is_before "$deadline"
}

read_ballots() {
  local peer address
  {
    read_ballot "$view_id" "$view_sentinel" &
    for peer in $view_peers; do address=${peer%,*} && { read_ballot "${peer##*,}" "${address%,*}:${address#*,}" & }; done
  } | LC_ALL=C sort
}

# read_ballot ID ADDRESS: prints "ID ADDRESS LEADER EPOCH down|tilted|up|leads|moved QUORUM" with this sentinel's latest vote, if it replies.
read_ballot() {
  { vote_query && echo "SENTINEL MASTER $MASTER_NAME"; } | ask_sentinel "$2" | awk -v voter="$1 $2" -v old="$old_master" "$READ_SENTINEL"'
    END {
      if (refusal != "" || value["quorum"] == "") exit
      if (value["ip"] ":" value["port"] != old) state = "moved"
      else if (value["flags"] ~ /force_failover/ || value["failover-state"] !~ /^(wait_start)?$/) state = "leads"
      # In TILT mode, a sentinel votes and keeps its flag, but it replies that the master is up, and runs no failover.
      else state = line[1] == 1 ? "down" : value["flags"] ~ /s_down/ ? "tilted" : "up"
      print voter, line[2], line[3], state, value["quorum"]
    }'
}

# judge_ballots CURRENT-EPOCH [settled]: reads the ballots, and prints "stand EPOCH" or "wait REASON".
judge_ballots() {
  awk -v self="$view_id" -v majority="$view_majority" -v epoch="$1" -v settled="${2:-}" '
    NF {
      id = $1 ""; voters++; vote[id] = $3 ""; count[$5]++
      if ($4 + 0 > epoch + 0) epoch = $4
      if (vote[id] != self && $4 + 0 > rival_epoch) rival_epoch = $4 + 0
      if (id == self) { own_epoch = $4 + 0; own_state = $5; quorum = $6 + 0 }
    }
    END {
      for (id in vote) if (vote[id] != "*" && !(vote[id] in vote)) absent = 1
      if (count["leads"] || count["moved"]) print "wait another sentinel has won"
      else if (voters < majority + 0) print "wait fewer than a majority of the sentinels reply"
      else if (own_state != "down" || count["down"] + count["tilted"] < quorum) print "wait fewer than a quorum of the sentinels find the master down"
      else if (absent) print "wait a sentinel that does not reply may have won"
      else if ((vote[self] != self || rival_epoch > own_epoch) && settled == "") print "wait another sentinel may be about to win"
      else print "stand", epoch + 1
    }'
}

# collect_votes EPOCH: reads the ballots. Succeeds if each of these sentinels votes for this one, and has cast no vote since its ballot,
# so that two hooks cannot both win. All hooks ask in the same order and stop at a refusal, so that they do not tie again.
collect_votes() {
  local address leader epoch
  while read -r _ address leader epoch _; do
    { vote_query && vote_query "$1" "$view_id"; } | ASK_TIMEOUT=3 ask_sentinel "$address" |
      awk -v wanted="$leader $epoch $view_id $1" "$READ_SENTINEL"' END { exit line[2] " " line[3] " " line[5] " " line[6] != wanted }' || return
  done
}
