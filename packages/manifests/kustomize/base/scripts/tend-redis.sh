#!/bin/sh
# What has to be done while a redis server runs, each as a state to be reached and not as an
# event to be caught: may it be promoted, is it what the sentinels think it is, was it fenced.
# tend-redis.sh SERVER-PID REDIS-PODS, the number of pods for which the server was configured.
# shellcheck disable=SC2154 # of its parts
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
for part in lib gather consent memory links pick-sentinel switchover preflight writes retire named-master settle step-down repair redis-conf rotate certificates own-settings fallback scale doze; do
  # shellcheck source=/dev/null
  . "$SCRIPTS/$part.sh"
done
server=$1
# shellcheck disable=SC2034 # for scale.sh
pods_applied=${2:-$REPLICAS}
looks=0
known=''
was=''
kept=''
recorded=''
role=''
link=''
ask_epoch_at=0

lives() { kill -0 "$server" 2>/dev/null; }

near() { near_redis "$@"; }

# look_at_itself: role, link, master, offset, priority, loading, written (all of it is on the disk), keys (some or none),
# down_for; of a master replid, online (how many replicas), present (their addresses), and followed: ADDRESS=OFFSET, how far it was
# itself when that replica was last seen.
followed=''
# shellcheck disable=SC2034 # for settle.sh, step-down.sh, repair.sh and doze.sh
look_at_itself() {
  role='' link='' master='' offset=0 priority='' loading=0 written='' keys='' down_for=-1 online=0 present='' replid=''
  # Evaluated, and therefore of these characters alone: REPLICAOF keeps whatever it is told as the name of a host.
  eval "$(near INFO | awk -F: -v followed="$followed" '
    BEGIN { n = split(followed, pair, " "); for (i = 1; i <= n; i++) { split(pair[i], part, "="); at[part[1]] = part[2] } }
    { gsub(/[^0-9A-Za-z_.:-]/, "") }
    /^slave[0-9]+:ip.*port[0-9]+stateonline/ {
      replica = $0
      gsub(/^slave[0-9]+:ip|stateonline.*/, "", replica)
      match(replica, /port[0-9]+$/)
      online[substr(replica, 1, RSTART - 1) ":" substr(replica, RSTART + 4)]
    }
    $1 == "master_replid" { print "replid=" $2 }
    $1 == "master_repl_offset" { for (replica in online) { at[replica] = $2; present = present " " replica; count++ } }
    $1 == "role" { print "role=" $2; if ($2 != "master") split("", at) }
    $1 == "master_link_status" { print "link=" $2 }
    $1 == "master_host" { host = substr($0, 13) }
    $1 == "master_port" { print "master=" host ":" $2 }
    $1 == "slave_repl_offset" { print "offset=" $2 }
    $1 == "slave_priority" { print "priority=" $2 }
    $1 == "loading" { print "loading=" $2 }
    /^db[0-9]+:keys/ { print "keys=some" }
    $1 == "aof_enabled" { aof = $2 }
    $1 ~ /^aof_rewrite_(in_progress|scheduled)$/ && $2 { rewriting = 1 }
    $1 == "aof_last_bgrewrite_status" && $2 != "ok" { rewriting = 1 }
    $1 == "master_link_down_since_seconds" { print "down_for=" $2 }
    END {
      if (NR && !(aof && rewriting)) print "written=yes"
      printf "online=%d present=\"%s \" followed=\"", count, present
      for (replica in at) printf "%s=%s ", replica, at[replica]
      print "\""
    }')"
}

# introduced: a majority of the sentinels has logged in here once. Before that they could not promote this pod, and the next
# one of a rolling restart must not go.
introduced() {
  [ -z "$known" ] || return 0
  [ "$(near CLIENT LIST | grep -c ' name=sentinel-[0-9a-f]*-cmd ')" -ge "$(majority)" ] && known=yes
}

# tell_probe: what the readiness probe reads.
tell_probe() {
  case $role/$link/$loading in
    master//0 | slave/up/0)
      if introduced; then state="ready $role"; else state='not ready: no majority of the sentinels has connected yet'; fi
      [ ! -f "$FALLBACK_CONF" ] || state='not ready: redis.conf is unusable, and the server runs with the previous one. The log has the reason'
      ;;
    *) state="not ready: ${role:-no reply} ${link:+with replication link $link}" ;;
  esac
  echo "$state" >"$RUN_DIR/state"
}

# remember: the epoch is asked for again some seconds after a change, because the sentinels raise it a moment after a pod
# was promoted, and now and then after that.
remember() {
  abreast || return 0
  now_is="$role ${master:--}"
  if [ "$now_is" != "$was" ]; then
    was=$now_is
    ask_epoch_at=$((now + 6))
  elif [ "$now" -ge "$ask_epoch_at" ]; then
    ask_epoch_at=$((now + 60))
  else
    return
  fi
  epoch=$(gather sentinels | awk '$3 == "names" { heard = 1; if ($5 > epoch) epoch = $5 } END { if (heard) print epoch + 0 }')
  # Silence is no epoch: what was known stays.
  [ -n "$epoch" ] || return 0
  [ "$epoch $now_is" = "$kept" ] || keep last "$epoch $now_is"
  kept="$epoch $now_is"
}

# is_new: it has just started, and the cluster waits for it.
is_new() { [ -z "$settled" ] && [ "$looks" -lt 20 ]; }

# awaits_replicas: a master that has just started, and they are about to come. It would not give in to one that it has never seen follow
# (step-down.sh), and a second between two looks is enough to come and be promoted.
awaits_replicas() { [ "$role" = master ] && [ "$looks" -lt 20 ] && [ "$online" -lt $((REPLICAS - 1)) ]; }

# all_is_well: nothing is under way or waited for.
all_is_well() {
  [ -n "$known" ] && [ -f "$STATE_DIR/synced" ] && [ -z "$wrong_state" ] && [ "$ask_epoch_at" -gt $((now + 6)) ] &&
    { [ "$link" = up ] || unquestioned; }
}

# rest: until the next look.
rest() {
  ! abreast || : >"$STATE_DIR/alive"
  if is_new || awaits_replicas; then
    sleep 0.3
  elif [ "$role" = master ] && may_be_replaced; then
    sleep 0.5
  else
    sleep 1
    [ -n "$settled" ] && [ -n "$role" ] || return 0
    if all_is_well; then doze 30; else doze 2; fi
  fi
}

cure redis &
while lives; do
  rest
  looks=$((looks + 1))
  now=$(date +%s)
  rotate redis
  renew redis
  look_at_itself
  notice_desertion
  tell_probe
  if [ -z "$role" ] || [ "$loading" != 0 ]; then continue; fi
  [ ! -f "$STATE_DIR/loading" ] || rm -f "$STATE_DIR/loading"
  [ -n "$recorded" ] || { remember_settings; recorded=yes; }
  apply_scale
  unsettle
  [ -n "$settled" ] || settle
  vouch
  remember
  is_new || repair
done
