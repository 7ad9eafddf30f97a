# shellcheck shell=sh disable=SC2154
# Keeps a pod in service when its redis.conf has a mistake. During a stuck rollout, Kubernetes may recreate any lost pod with the new
# settings. Such a pod runs with the previous redis.conf, and stays unready so that the rollout stops and the mistake is noticed.

# The last redis.conf with which a server of this pod has loaded its data.
WORKING_CONF=$STATE_DIR/redis.conf
MAX_TRIAL_SECONDS=30

# choose_settings: creates FALLBACK_CONF (own-settings.sh) if the mounted redis.conf is unusable and an earlier one is usable. The Helm
# chart mounts previous-redis.conf, for a pod whose volume is new.
choose_settings() {
  rm -f "$FALLBACK_CONF"
  [ -f "$CONFIG_DIR/redis.conf" ] || return 0
  [ "$(cat "$CONFIG_DIR/redis.conf")" != "$(cat "$WORKING_CONF" 2>/dev/null)" ] || return 0
  mistake=$(why_unusable)
  [ -n "$mistake" ] || return 0
  for earlier in "$WORKING_CONF" "$CONFIG_DIR/previous-redis.conf"; do
    [ -f "$earlier" ] || continue
    cat "$earlier" >"$FALLBACK_CONF"
    [ -z "$(why_unusable)" ] || continue
    log "ERROR: redis.conf is unusable, so this pod runs with the previous one and stays unready. Correct or revert the change: $mistake"
    return 0
  done
  rm -f "$FALLBACK_CONF"
}

# why_unusable: prints why the pod or the server refuses the user's settings, if one of them does.
why_unusable() {
  refused=$(objections "$(own_conf)" | sed -n 's/^refused \([^ ]*\) */it sets \1, which is refused: /p')
  if [ -n "$refused" ]; then printf '%s\n' "$refused"; elif check_logfile; then try_settings; fi
}

# check_logfile: fails, and prints why, if the server could not open the user's logfile. The trial server logs to its output instead,
# and since Redis 7.0 only the last logfile line is checked.
check_logfile() {
  logfile=$(settings | awk 'tolower($1) == "logfile" { gsub(/^[^ ]* ["\047]?|["\047]?[ \t\r]*$/, ""); path = $0 } END { print path }')
  [ -n "$logfile" ] || return 0
  (cd "$DATA_DIR" && : >>"$logfile") 2>/dev/null && return 0
  echo "the server cannot write to its logfile $logfile"
  return 1
}

# try_settings: starts a server without data, and prints the end of its output if it exits before it listens. The server uses the
# board's port, because peers would take a server on the real one for the master.
try_settings() (
  DATA_DIR=$RUN_DIR/trial
  umask 077
  rm -rf "$DATA_DIR"
  mkdir "$DATA_DIR"
  {
    redis_conf '' 0
    listening "$(board_port_of "$SELF")"
    printf '%s\n' 'appendonly no' 'save ""' 'loglevel notice' 'logfile ""'
  } >"$DATA_DIR/trial.conf"
  : >"$DATA_DIR/output"
  # shellcheck disable=SC2086 # one word or none
  $ENTRYPOINT "$SERVER" "$DATA_DIR/trial.conf" >>"$DATA_DIR/output" 2>&1 &
  trial_pid=$!
  give_up_at=$(($(date +%s) + MAX_TRIAL_SECONDS))
  while kill -0 "$trial_pid" 2>/dev/null; do
    if grep -qi 'ready to accept connections' "$DATA_DIR/output" || [ "$(date +%s)" -ge "$give_up_at" ]; then
      kill -9 "$trial_pid"
      break
    fi
    waiting
    sleep 0.1
  done
  wait "$trial_pid" 2>/dev/null
  # A server that was killed, here or for its memory, has not objected to anything.
  [ $? = 137 ] || printf 'the server exits with\n%s\n' "$(grep . "$DATA_DIR/output" | tail -n 4)"
  rm -rf "$DATA_DIR"
)

# remember_settings: records the settings of a server that has loaded its data. A full disk keeps the earlier record.
remember_settings() { { cat "$(own_conf)" >"$WORKING_CONF.new" && mv "$WORKING_CONF.new" "$WORKING_CONF"; } 2>/dev/null || :; }
