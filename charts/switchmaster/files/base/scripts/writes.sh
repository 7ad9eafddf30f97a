# shellcheck shell=sh
# A master that must accept nothing more answers as one does that has too few replicas. Not with a pause: it would hold the
# sentinels up as well, which write into a channel of each server.

accepted_with=''

# refuse_writes: succeeds once the server does.
refuse_writes() {
  # Redis ignores min-replicas-to-write while min-replicas-max-lag is 0.
  if [ "$(near_redis CONFIG GET min-replicas-max-lag | tail -n 1)" = 0 ]; then
    [ "$(near_redis CONFIG SET min-replicas-max-lag 3)" = OK ] || return 1
  fi
  before=$(near_redis CONFIG GET min-replicas-to-write | tail -n 1)
  case $before in
    '') return 1 ;;
    1000) return 0 ;;
  esac
  accepted_with=$before
  [ "$(near_redis CONFIG SET min-replicas-to-write 1000)" = OK ]
}

# accept_writes: again, as before.
accept_writes() {
  [ -n "$accepted_with" ] || return 0
  [ "$(near_redis CONFIG SET min-replicas-to-write "$accepted_with")" != OK ] || accepted_with=''
}
