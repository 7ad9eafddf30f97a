# shellcheck shell=sh
# Lines of one's own for the redis servers: redis.conf in the ConfigMap redis-config, beside the defaults.conf of the manifests.

# settings: the defaults that your lines do not set, then your lines, then where the data is. Some settings add up where they stand
# twice, like save.
settings() {
  yours=$CONFIG_DIR/redis.conf
  [ -f "$yours" ] || yours=/dev/null
  awk 'FILENAME == ARGV[1] { yours[tolower($1)]; next } !(tolower($1) in yours)' "$yours" "$CONFIG_DIR/defaults.conf" | supported
  cat "$yours"
  printf '\n%s\n' "dir $DATA_DIR" 'dbfilename dump.rdb' 'appenddirname appendonlydir' 'appendfilename appendonly.aof' | supported
}

# supported: filters out those of our own lines that Redis 6.2 would refuse to start with.
supported() {
  if is_redis_6; then grep -vE '^(appenddirname|replica-ignore-disk-write-errors|shutdown-timeout) '; else cat; fi
}

# objections: to lines of yours, by the table in own-settings.txt: HOW SETTING REASON.
objections() {
  awk '
    FILENAME == ARGV[1] {
      if ($1 == "#") next
      names = split($2, name, ",")
      arguments = split($3, argument, ",")
      how = $1
      $1 = $2 = $3 = ""
      for (i = 1; i <= names; i++) for (j = 1; j <= arguments; j++) rule[name[i], argument[j]] = how " " name[i] $0
      next
    }
    {
      gsub(/["\047]/, "")
      if ((tolower($1), "*") in rule) print rule[tolower($1), "*"]
      else if ((tolower($1), tolower($2)) in rule) print rule[tolower($1), tolower($2)]
    }' "$SCRIPTS/own-settings.txt" "$1"
}

check_own_settings() {
  [ -f "$CONFIG_DIR/defaults.conf" ] || refuse 'the ConfigMap redis-config has no defaults.conf: say "behavior: merge", so that yours is added to it.'
  [ -f "$CONFIG_DIR/redis.conf" ] || return 0
  objections "$CONFIG_DIR/redis.conf" >"$RUN_DIR/objections"
  while read -r how setting reason; do
    text="redis.conf sets $setting, which is $how: $reason"
    if [ "$how" = refused ]; then refuse "$text"; else log "WARNING: $text"; fi
  done <"$RUN_DIR/objections"
}
