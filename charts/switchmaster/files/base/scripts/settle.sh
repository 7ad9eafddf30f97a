# shellcheck shell=sh disable=SC2154
# May a redis pod be promoted? What tend-redis.sh has seen of its server says so.

settled=''
followed_at=''

# abreast: it has what the master has.
abreast() { [ "$role" = master ] || [ "$link" = up ]; }

# settle: a pod may be promoted once it holds a whole copy and follows: the link is called up for a moment before the copy's
# first bytes after it have arrived.
settle() {
  if [ "$role" = master ]; then
    settled=yes
  elif [ "$link" = up ]; then
    [ -n "$followed_at" ] ||
      followed_at=$(with_password password "${master%:*}" "${master##*:}" INFO replication |
        awk -F: '/^master_repl_offset:/ { sub(/\r$/, ""); print $2 }')
    [ -z "$followed_at" ] || [ "$offset" -lt "$followed_at" ] || settled=yes
  else
    followed_at=''
  fi
  [ -n "$settled" ] || return 0
  if [ "$priority" != 100 ]; then
    near CONFIG SET replica-priority 100 >/dev/null
    log "in sync: this pod is eligible for promotion"
  fi
}

# vouch: the copy is on the disk as well. Redis writes it into its AOF once it has loaded it, and would come back empty
# if it died before that.
vouch() {
  ! abreast || [ ! -f "$STATE_DIR/outlived" ] || rm -f "$STATE_DIR/outlived"
  [ -n "$settled" ] && [ -n "$written" ] && [ ! -f "$STATE_DIR/synced" ] || return 0
  keep synced "from ${master:-itself}"
}

# unsettle: sentinels pass over a replica whose link has been down for long. One that has not followed since it started, or since it was
# master itself, has no such past, however old its data is. And one that cannot read the copy of its master, because that is of a newer
# version, has thrown away what it had before.
unsettle() {
  [ "$role" = slave ] && [ "$link" != up ] || return 0
  if [ -n "$keys" ]; then
    [ "$down_for" -lt 0 ] && [ "$priority" != 0 ] || return 0
  else
    [ -f "$STATE_DIR/synced" ] || return 0
  fi
  redis_fact "$(name_of "$master")" | grep -q ' serves master [1-9]' || return 0
  near CONFIG SET replica-priority 0 >/dev/null
  settled='' followed_at=''
  if [ -n "$keys" ]; then
    log "not yet replicating from $master: this pod is not eligible for promotion until it does"
  else
    rm -f "$STATE_DIR/synced"
    log "this pod is empty and cannot sync from $master, so it is not eligible for promotion. Check whether the master runs a newer version"
  fi
}
