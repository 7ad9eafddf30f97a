# shellcheck shell=sh
# Combines the user's redis.conf, from the ConfigMap redis-config, with the manifests' defaults.conf, and checks it.

# The awk function parse(LINE) sets `setting` and `first`, its first argument, ignoring case, quotes and white space as the server does.
PARSE_SETTING='
  function parse(line, word) {
    gsub(/["\047]/, "", line)
    gsub(/[\r\v\f]/, " ", line)
    split(tolower(line), word, " ")
    setting = word[1]
    first = (word[2] == "") ? "\"\"" : word[2]
  }'

# This file exists while the pod uses an earlier redis.conf instead of the mounted one (fallback.sh).
FALLBACK_CONF=$RUN_DIR/fallback.conf

# own_conf: prints the path of the user's settings.
own_conf() {
  for own in "$FALLBACK_CONF" "$CONFIG_DIR/redis.conf" /dev/null; do [ ! -e "$own" ] || break; done
  echo "$own"
}

# settings: prints the defaults that the user does not override, the user's lines, and the location of the data. An overridden
# default is left out because some settings, such as save, accumulate.
settings() {
  yours=$(own_conf)
  awk "$PARSE_SETTING"'
    { parse($0) }
    FILENAME == ARGV[1] { yours[setting]; next }
    !(setting in yours)' "$yours" "$CONFIG_DIR/defaults.conf" | supported
  # Other scripts search these lines for "NAME ", so each name is printed unquoted and followed by a space. The user's dir is left
  # out, because the server exits at a missing directory even if a later line replaces it.
  awk '
    { name = $1; gsub(/["\047]/, "", name) }
    tolower(name) != "dir" { if (sub(/^[ \t]*[^ \t]+[ \t]+/, "")) print name, $0; else print }' "$yours"
  printf '\n%s\n' "dir $DATA_DIR" 'dbfilename dump.rdb' 'appenddirname appendonlydir' 'appendfilename appendonly.aof' | supported
}

# supported: filters out those of our own lines that Redis 6.2 would refuse to start with.
supported() {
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
  [ -f "$CONFIG_DIR/defaults.conf" ] || refuse 'the ConfigMap redis-config has no defaults.conf: set "behavior: merge" in your configMapGenerator.'
  objections "$(own_conf)" >"$RUN_DIR/objections"
  while read -r how setting reason; do
    text="redis.conf sets $setting, which is $how: $reason"
    if [ "$how" = refused ]; then refuse "$text"; else log "WARNING: $text"; fi
  done <"$RUN_DIR/objections"
}
