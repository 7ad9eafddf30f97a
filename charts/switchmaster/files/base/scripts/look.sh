# shellcheck shell=sh disable=SC2154
# How a redis pod without a server comes to its verdict: whom it asks, and in which order. What follows from the answers is in decide.sh.

# count_from_now: there is no server from here on.
count_from_now() {
  # How long a named master whose peers outlived it leaves them the time to promote one of them.
  yield_seconds=$(setting yield-seconds $((DOWN_AFTER_MS / 1000 + 10)))
  # How long pods that do not answer are awaited before the answers of the others are enough.
  await_seconds=$(setting await-seconds 60)
  named_since=$(date +%s)
  away_since=$((named_since - $(seconds_away)))
}

self_facts() {
  if ! has_data; then
    data=blank
  elif [ -n "$damage" ]; then
    data=damaged
  else
    data=data
  fi
  now=$(date +%s)
  echo "self $SELF $(address_of "$SELF") $data $((now - away_since)) $((now - named_since))"
  [ ! -f "$STATE_DIR/outlived" ] || echo "outlived $(cat "$STATE_DIR/outlived")"
  echo "limits $SENTINELS $REPLICAS $yield_seconds $await_seconds"
}

# look [everywhere]: asks the sentinels, then the other redis pods, and sets verdict (decide.sh). The redis pods come last, because a
# replica is master a second before the sentinels report it. A pod with data starts only with credentials that are proven
# (consent.sh); an empty one cannot be promoted, and becomes master only on the replies of its peers.
look() {
  sentinels_say=$(gather sentinels)
  verdict=$(verdict_of "$sentinels_say")
  case $verdict in peers\ *) ;; *) return 0 ;; esac
  weigh "$(peers "${1:-}")"
  verdict=$(verdict_of "$sentinels_say
$weighed")
  case $verdict in
    follow\ * | inherit\ * | serve\ *) if has_data && reason=$(unproven "$await_seconds"); then verdict="wait $reason"; fi ;;
  esac
}

# look_again: before a pod starts as master. A failover may have happened between the answers, or be on at this pod's own
# request. An empty one would wipe even those that no sentinel knows.
look_again() {
  if ! may_ask_again; then
    verdict='wait the failover that this pod requested has not finished'
  elif has_data; then
    look
  else
    look everywhere
  fi
}

verdict_of() { { self_facts; echo "$1"; } | decide; }

# peers [everywhere]: the Service of a spare that has no pod is silent for the whole time limit, and a pod that no sentinel knows can be
# neither master nor promoted. The boards of others count where this pod is empty: at a cold start all of them wait, and say so.
peers() (
  echo 'asked peers'
  [ -n "$1" ] || echo "$sentinels_say" | tell_of_others || export WITHOUT_SPARES=yes
  if has_data; then gather peers; else gather 'peers boards'; fi
)

# tell_of_others: reads what the sentinels say: one of them knows a server that is none of the configured pods.
tell_of_others() {
  CONFIGURED=$(for name in $(redis_names); do is_spare "$name" || address_of "$name"; done) awk '
    BEGIN { for (n = split(ENVIRON["CONFIGURED"], address); n; n--) configured[address[n]] }
    { server = $1 == "replica" ? $2 : $3 == "names" ? $4 : "" }
    server != "" && !(server in configured) { other = 1 }
    END { exit !other }'
}
