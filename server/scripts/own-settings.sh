# shellcheck shell=sh
# Combines the user's redis.conf, from the ConfigMap redis-config, with the manifests' defaults.conf, and checks it.

# This file exists while the pod uses an earlier redis.conf instead of the mounted one.
FALLBACK_CONF=$RUN_DIR/fallback.conf
# The last redis.conf with which a server of this pod has loaded its data.
WORKING_CONF=$STATE_DIR/redis.conf
MAX_TRIAL_SECONDS=30

# own_conf: prints the path of the user's settings.
own_conf() {
  local own
  for own in "$FALLBACK_CONF" "$CONFIG_DIR/redis.conf" /dev/null; do [ ! -e "$own" ] || break; done
  echo "$own"
}

# settings: prints the defaults that the user does not override, the user's lines, and the location of the data. An overridden
# default is left out because some settings, such as save, accumulate.
settings() {
  local yours
  yours=$(own_conf)
  awk -v hourly="save $SHIPPED_SAVE" "$PARSE_SETTING"'
    { parse($0) }
    FILENAME == ARGV[1] { yours[setting] = first; next }
    # Without an AOF, the snapshots hold the data, so the more frequent default of the server applies.
    $0 == hourly && "appendonly" in yours && yours["appendonly"] == "no" { next }
    !(setting in yours)' "$yours" "$CONFIG_DIR/defaults.conf" | drop_unsupported
  # Other scripts search these lines for "NAME ", so each name is printed unquoted and followed by a space. The user's dir is left
  # out, because the server exits at a missing directory even if a later line replaces it.
  awk '
    { name = $1; gsub(/["\047]/, "", name) }
    tolower(name) != "dir" { if (sub(/^[ \t]*[^ \t]+[ \t]+/, "")) print name, $0; else print }' "$yours"
  printf '\n%s\n' "dir $DATA_DIR" 'dbfilename dump.rdb' 'appenddirname appendonlydir' 'appendfilename appendonly.aof' | drop_unsupported
}

# drop_unsupported: filters out those of our own lines that Redis 6.2 would refuse to start with.
drop_unsupported() {
  if is_redis_6; then grep -vE '^(appenddirname|replica-ignore-disk-write-errors|shutdown-timeout) '; else cat; fi
}

# objections FILE: prints "HOW SETTING REASON" for each line of FILE that matches a row of own-settings.txt. The server decodes
# backslash escapes, so a line is also refused if one could hide a match.
objections() {
  awk "$PARSE_SETTING"'
    FILENAME == ARGV[1] {
      if ($1 == "#") next
      how = $1
      names = split($2, name, ",")
      arguments = split($3, argument, ",")
      $1 = $2 = $3 = ""
      for (i = 1; i <= names; i++) {
        if (how == "refused") guarded[name[i]]
        for (j = 1; j <= arguments; j++) rule[name[i], argument[j]] = how " " name[i] $0
      }
      next
    }
    {
      parse($0)
      if (setting ~ /^#/) next
      if ((setting, "*") in rule) print rule[setting, "*"]
      else if ((setting, first) in rule) print rule[setting, first]
      else if (index(setting, "\\") || ((setting in guarded) && index(first, "\\"))) {
        gsub(/\\/, "", setting)
        print "refused", setting, "a line with backslash escapes in this position cannot be checked. Write it without escapes"
      }
    }' "$SCRIPTS/own-settings.txt" "$1"
}

# check_own_settings: logs a warning for each objection, and ends the script at one that is refused.
check_own_settings() {
  local how setting reason text
  [ -f "$CONFIG_DIR/defaults.conf" ] || exit_with_error 'the ConfigMap redis-config has no defaults.conf: set "behavior: merge" in your configMapGenerator.'
  objections "$(own_conf)" >"$RUN_DIR/objections"
  while read -r how setting reason; do
    text="redis.conf sets $setting, which is $how: $reason"
    if [ "$how" = refused ]; then exit_with_error "$text"; else log "WARNING: $text"; fi
  done <"$RUN_DIR/objections"
}

# --- Falling back to the previous redis.conf (needs redis-conf.sh) ---
# During a stuck rollout, Kubernetes may recreate any lost pod with new settings that have a mistake. Such a pod runs with the previous
# redis.conf, and stays unready so that the rollout stops and the mistake is noticed.

# choose_settings: creates FALLBACK_CONF if the mounted redis.conf is unusable and an earlier one is usable. The Helm
# chart mounts previous-redis.conf, for a pod whose volume is new.
choose_settings() {
  local mistake earlier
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
  local refused
  refused=$(objections "$(own_conf)" | sed -n 's/^refused \([^ ]*\) */it sets \1, which is refused: /p')
  if [ -n "$refused" ]; then printf '%s\n' "$refused"; elif check_logfile; then try_settings; fi
}

# check_logfile: fails, and prints why, if the server could not open the user's logfile. The trial server logs to its output instead,
# and since Redis 7.0 only the last logfile line is checked.
check_logfile() {
  local logfile
  logfile=$(settings | awk 'tolower($1) == "logfile" { gsub(/^[^ ]* ["\047]?|["\047]?[ \t\r]*$/, ""); path = $0 } END { print path }')
  [ -n "$logfile" ] || return 0
  (cd "$DATA_DIR" && : >>"$logfile") 2>/dev/null && return 0
  echo "the server cannot write to its logfile $logfile"
  return 1
}

# try_settings: starts a server without data, and prints the end of its output if it exits before it listens. The server uses the
# board's port, because peers would take a server on the real one for the master.
try_settings() (
  local trial_pid give_up_at
  DATA_DIR=$RUN_DIR/trial
  umask 077
  rm -rf "$DATA_DIR"
  mkdir "$DATA_DIR"
  {
    redis_conf '' 0
    listen_settings "$(board_port_of "$SELF")"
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
    mark_waiting
    sleep 0.1
  done
  wait "$trial_pid" 2>/dev/null
  # A server that was killed, here or for its memory, has not objected to anything.
  [ $? = 137 ] || printf 'the server exits with\n%s\n' "$(grep . "$DATA_DIR/output" | tail -n 4)"
  rm -rf "$DATA_DIR"
)

# remember_settings: records the settings of a server that has loaded its data. A full disk keeps the earlier record.
remember_settings() { { cat "$(own_conf)" >"$WORKING_CONF.new" && mv "$WORKING_CONF.new" "$WORKING_CONF"; } 2>/dev/null || :; }
