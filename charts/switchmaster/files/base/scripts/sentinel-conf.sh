# shellcheck shell=sh
# Prints the configuration that a sentinel starts with. What a sentinel has learnt and must not forget (epochs, votes,
# the master, its replicas) is taken from the file that it left; all else is written anew, so that a changed setting
# or password gets in.

# sentinel_conf MASTER-ADDRESS STATE-FILE: the file may be absent.
sentinel_conf() {
  # With TLS a connection takes 50 KB, and a sentinel that runs out of memory ends with all of them: it refuses what is too many.
  ! tls || [ -z "${MEMORY_LIMIT_BYTES:-}" ] || echo "maxclients $((MEMORY_LIMIT_BYTES / 80000))"
  [ ! -f "$CONFIG_DIR/sentinel.conf" ] || { sed "s/%MASTER%/$MASTER_NAME/g" "$CONFIG_DIR/sentinel.conf"; echo; }
  echo "dir $DATA_DIR"
  echo "daemonize no"
  listening "$(port_of "$SELF")"
  sentinel_secret=$(read_secret sentinel-password)
  if [ -n "$sentinel_secret" ]; then
    printf 'requirepass %s\nsentinel sentinel-pass %s\n' "$(quoted "$sentinel_secret")" "$(quoted "$sentinel_secret")"
  fi
  ! takes_names "$1" || printf 'sentinel resolve-hostnames yes\nsentinel announce-hostnames yes\n'
  announced=$(address_of "$SELF")
  printf 'sentinel announce-ip %s\nsentinel announce-port %s\n' "${announced%:*}" "${announced##*:}"
  echo "sentinel myid $(myid "$SELF")"
  echo "sentinel deny-scripts-reconfig yes"
  echo "sentinel monitor $MASTER_NAME ${1%:*} ${1##*:} $(majority)"
  # Longer until it has heard the master (tend-sentinel.sh).
  echo "sentinel down-after-milliseconds $MASTER_NAME $((DOWN_AFTER_MS + 1000 * PATIENCE_SECONDS))"
  echo "sentinel failover-timeout $MASTER_NAME $FAILOVER_TIMEOUT_MS"
  # A master that restarts in place is not failed over while it loads, unless that takes longer than this.
  is_redis_6 || echo "sentinel master-reboot-down-after-period $MASTER_NAME 10000"
  secret=$(read_secret password)
  [ -z "$secret" ] || printf 'sentinel auth-pass %s %s\n' "$MASTER_NAME" "$(quoted "$secret")"
  [ ! -f "$2" ] || grep -E "^sentinel (current-epoch|(config|leader)-epoch $MASTER_NAME) " "$2"
  known_replicas "$1" "$2"
  for peer in $(sentinel_names); do
    [ "$peer" = "$SELF" ] || echo "sentinel known-sentinel $MASTER_NAME $(host_and_port "$(address_of "$peer")") $(myid "$peer")"
  done
}

# takes_names MASTER-ADDRESS: the pods of a cluster that is joined may be known by their names, and one of them may still be the
# master when that cluster is joined no more.
takes_names() { [ "$ANNOUNCE" = hostnames ] || [ -n "$(setting join '')" ] || is_name "${1%:*}"; }

is_name() { case $1 in *:*) false ;; *[!0-9.]*) ;; *) false ;; esac; }

# A sentinel learns of replicas from the master alone. Where the master is dead before it answered, these lines are all
# there is to promote from.
known_replicas() {
  {
    i=0
    while [ "$i" -lt "$REPLICAS" ]; do
      echo "sentinel known-replica $MASTER_NAME $(host_and_port "$(address_of "redis-$i")")"
      i=$((i + 1))
    done
    [ ! -f "$2" ] || grep "^sentinel known-replica $MASTER_NAME " "$2" | startable "$1"
  } | awk -v master="$1" '$4 ":" $5 != master && !seen[$4 ":" $5]++'
}

# startable MASTER-ADDRESS: the lines that a sentinel starts with. It ends at a name that leads nowhere, as that of a joined
# cluster's pod that is gone, so whoever is known by a name has to answer.
startable() {
  while read -r sentinel known_replica group host port; do
    ! is_name "$host" || { takes_names "$1" && answers "$host" "$port"; } || continue
    echo "$sentinel $known_replica $group $host $port"
  done
}

# replace FILE TEXT: all of it, or nothing: what a full disk cuts off must not take the place of what a sentinel remembers.
replace() { { printf '%s\n' "$2" >"$1.new"; } 2>/dev/null && mv "$1.new" "$1"; }

# remembered_epoch STATE-FILE: at which it watched its master.
remembered_epoch() { awk -v name="$MASTER_NAME" '$1 == "sentinel" && $2 == "config-epoch" && $3 == name { print $4 }' "$1"; }

# remembered_master STATE-FILE: the address that it watched, or nothing.
remembered_master() {
  [ ! -f "$1" ] || awk -v name="$MASTER_NAME" '$1 == "sentinel" && $2 == "monitor" && $3 == name { print $4 ":" $5 }' "$1"
}

# translated STATE-FILE OLD-ADDRESSES: the state with the addresses of today. Services that were deleted and created
# again have others, and a state that names the old ones would wait for them for ever. A replica whose Service is gone has been removed.
translated() {
  [ -f "$1" ] || return 0
  if [ ! -f "$2" ]; then
    cat "$1"
    return
  fi
  addresses | awk '
    FILENAME == "-" { now[$1] = $2 " " $3; next }
    FILENAME == ARGV[2] { name[$2 " " $3] = $1; next }
    $1 == "sentinel" && ($2 == "monitor" || $2 == "known-replica") {
      pod = name[$4 " " $5]
      if (pod in now) { split(now[pod], part, " "); $4 = part[1]; $5 = part[2] }
      else if (pod != "" && $2 == "known-replica") next
    }
    { print }' - "$2" "$1"
}
