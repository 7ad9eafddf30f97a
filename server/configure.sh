#!/bin/sh
# Usage: configure.sh redis|sentinel FILE [--listener]
#
# Creates or updates the file that a server starts with. The inputs are redis.conf or sentinel.conf beside this script, the files
# that it includes, the file "users", the passwords, REDIS_SENTINEL_MASTER_NAME, and FAILOVER_HOOK (false leaves out the hook).
# --listener says that hook-listener.sh starts the sentinel. Without it, the hook becomes the notification-script.
# FILE also holds what the server and its operator have saved, so a directive is replaced only if its input has changed. Comments in
# FILE record the inputs' checksums, so one rename updates both. Without that record, every input counts as changed.
# MASTER ("IP PORT") matters only at the first start. On the first master, it is unset or equals SWITCHMASTER_ADDRESS.
set -eu
kind=$1 file=$2 option=${3:-}
folder=$(cd "$(dirname "$0")" && pwd)
version=$("${SWITCHMASTER_SERVER:-redis-server}" --version 2>/dev/null || valkey-server --version 2>/dev/null || :)
master_name=${REDIS_SENTINEL_MASTER_NAME:-mymaster}
# A sentinel's directives that name no master.
export GLOBAL_DIRECTIVES='^(announce-|resolve-|deny-|sentinel-|myid|current-epoch)'
log_prefix="$(date -u +%Y-%m-%dT%H:%M:%SZ) switchmaster configure:"

log() { printf '%s\n' "$log_prefix $*" >&2; }
fail() { log "ERROR: $*" && exit 2; }
quoted() { printf '"%s"' "$(printf %s "$1" | sed 's/[\\"]/\\&/g')"; }

# with_includes FILE DEPTH: prints it with the files that it includes. A server would copy their values into its own file, where
# they would override later edits, and declare each user twice.
with_includes() {
  { [ -f "$1" ] && [ -r "$1" ]; } || fail "cannot read $1."
  [ "$2" -lt 10 ] || fail "the includes of $1 form a loop."
  { tr -d '\r' <"$1" && echo; } | while IFS=' 	' read -r name value; do
    printf '%s %s\n' "$name" "$value"
    value=${value#[\"\']} && value=${value%[\"\']}
    case $name in
      [Dd][Ii][Rr]) cd "$value" || fail "cannot enter the dir that $1 names." ;;
      [Ii][Nn][Cc][Ll][Uu][Dd][Ee])
        IFS=''
        for path in $value; do
          case $path in *[*?[]*) [ -e "$path" ] || continue ;; esac
          with_includes "$path" $(($2 + 1)) || exit
        done
        ;;
    esac
  done
}

# masters_in TEXT DIRECTIVE-PATTERN: prints the masters for which a sentinel's configuration has such a line.
masters_in() {
  printf '%s\n' "$1" | awk -v pattern="^($2)\$" '
    { directive = tolower($2); gsub(/["\047\r]/, "", $3) }
    tolower($1) == "sentinel" && directive ~ pattern && directive !~ ENVIRON["GLOBAL_DIRECTIVES"] { print $3 }'
}

# sets TEXT DIRECTIVE-PATTERN [MASTER-NAME]
sets() { masters_in "$1" "$2" | grep -qxF -e "${3:-$master_name}"; }

# choose_master_name: a sentinel keeps the name that it was configured with for as long as it monitors that master.
choose_master_name() {
  local previous
  case $master_name in *[[:space:]\"\'\\]*) fail "REDIS_SENTINEL_MASTER_NAME is '$master_name'. Use no spaces, quotes or backslashes." ;; esac
  previous=$(printf '%s\n' "$saved" | tr -d '\r' | sed -n 's/^# configure\.sh ran for master //p')
  if [ "${previous:=mymaster}" != "$master_name" ] && sets "$saved" monitor "$previous"; then
    log "WARNING: kept the name $previous instead of $master_name. Set REDIS_SENTINEL_MASTER_NAME to it, or rename the master" \
      'with SENTINEL REMOVE and SENTINEL MONITOR, and restart.'
    master_name=$previous
  fi
}

# with_master_name: prints the template. Its lines for mymaster apply to the master's real name, unless that has its own.
with_master_name() {
  if sets "$template" monitor mymaster; then printf '%s\n' "$template" && return; fi
  printf '%s\n' "$template" | awk -v name="$master_name" '
    { lines[NR] = $0; directive[NR] = tolower($2); gsub(/["\047]/, "", $3) }
    tolower($1) == "sentinel" && directive[NR] !~ ENVIRON["GLOBAL_DIRECTIVES"] { master[NR] = $3; has[directive[NR], $3] }
    END {
      for (i = 1; i <= NR; i++) {
        line = lines[i]
        if (master[i] != "mymaster" || name == "mymaster") print line
        else if (!((directive[i], name) in has) && match(line, /["\047]?mymaster["\047]?/))
          print substr(line, 1, RSTART - 1) name substr(line, RSTART + RLENGTH)
      }
    }'
}

# check_master_name: a new sentinel would drop the settings of another name, or monitor one master under two.
check_master_name() {
  local other
  other=$(masters_in "$template" '.*' | head -n 1)
  [ -z "$other" ] || sets "$template" '.*' ||
    fail "sentinel.conf describes the master $other, not $master_name. Set REDIS_SENTINEL_MASTER_NAME, or rename it there."
}

# has_own_login: succeeds if the template names a user for the data nodes, and that user's password.
has_own_login() {
  if [ "$kind" = sentinel ]; then sets "$template" auth-user && sets "$template" auth-pass; return; fi
  printf '%s\n' "$template" | grep -qiE '^(master|primary)user ' && printf '%s\n' "$template" | grep -qiE '^(master|primary)auth '
}

# Later starts ignore MASTER, so a correction could not repair a file that has saved a malformed one.
check_master() {
  printf '%s\n' "${MASTER:-}" | grep -qE '^[[:space:]]*[^[:space:]]+[[:space:]]+[0-9]+[[:space:]]*$' ||
    fail "MASTER is '${MASTER:-}'. Set it to the master's IP address and port, as in '10.0.0.1 6379'."
}

first_role() {
  if [ "$kind" = sentinel ]; then
    if sets "$template" monitor; then return; fi
    check_master
    echo "sentinel monitor $master_name $MASTER 2"
  elif [ -n "${MASTER:-}" ]; then
    check_master
    case ${SWITCHMASTER_ADDRESS:-} in "${MASTER% *}" | "${MASTER% *}:${MASTER#* }") ;; *) echo "replicaof $MASTER" ;; esac
  fi
}

hook() {
  case ${FAILOVER_HOOK:-true} in
    true) ;;
    false) return 0 ;;
    *) fail "FAILOVER_HOOK is '$FAILOVER_HOOK'. Set it to true or false." ;;
  esac
  # The listener gets too few of the events for the script in this variable, so Sentinel runs the hook, which calls it.
  [ -z "$option" ] || [ -n "${SWITCHMASTER_NOTIFICATION_SCRIPT:-}" ] || return 0
  if sets "$template" notification-script; then
    [ -n "$option" ] || log 'WARNING: no failover hook, because sentinel.conf names a script. Move that to SWITCHMASTER_NOTIFICATION_SCRIPT.'
  elif [ -x "$folder/scripts/failover-hook.sh" ]; then
    printf 'sentinel notification-script %s %s\n' "$master_name" "$(quoted "$folder/scripts/failover-hook.sh")"
  else
    log "WARNING: no failover hook, because $folder/scripts/failover-hook.sh is missing or not executable."
  fi
}

# check_passwords: a command that fails, such as a missing openssl, leaves an empty value.
check_passwords() {
  local variable variables
  case ${SWITCHMASTER_AUTH:-all} in
    all) variables='REDIS_PASSWORD REDIS_SENTINEL_PASSWORD' ;;
    redis) variables=REDIS_PASSWORD ;;
    none) variables='' ;;
    *) fail "SWITCHMASTER_AUTH is '$SWITCHMASTER_AUTH'. Set it to all, redis or none." ;;
  esac
  for variable in $variables; do
    [ -n "$(printenv "$variable")" ] || fail "$variable is empty, which would let everybody in. Set it, or turn authentication off with SWITCHMASTER_AUTH."
  done
}

# hashed PASSWORD: prints its ACL rule. A server prints a line that it refuses, so that must not show the password.
hashed() { printf '#%s' "$(printf %s "$1" | sha256sum | cut -d ' ' -f 1)"; }

# alternate_of VARIABLE: prints the ACL rule for a second password, which a server accepts during a rotation.
alternate_of() {
  local alternate
  alternate=$(printenv "$1_ALT") || :
  [ -n "$alternate" ] || return 0
  [ -n "$(printenv "$1")" ] || fail "$1_ALT is set, but $1 is not."
  printf ' %s' "$(hashed "$alternate")"
}

# declares PATTERN: succeeds if the template has a line that begins with these words.
declares() { printf '%s\n' "$template" | tr -d "\"'" | grep -qE "^$1( |\$)"; }

# user_lines: a user of scripts/users.sh exists if REDIS_NAME_PASSWORD is set.
user_lines() {
  local table name origin rules variable secret alternate
  [ -f "$folder/users" ] || env | grep -v '^REDIS_SENTINEL_PASSWORD=' | grep -q '^REDIS_[A-Z0-9_]*_PASSWORD=' || return 0
  table=$(sh "$folder/scripts/users.sh" "$kind" "$folder/users" 2>&1) || fail "$table"
  while read -r name origin rules; do
    variable=REDIS_$(printf %s "$name" | tr 'a-z-' 'A-Z_')_PASSWORD
    alternate=$(alternate_of "$variable") || exit
    secret=$(printenv "$variable") || [ "$origin" = declared ] || continue
    [ -n "$secret" ] || fail "$variable is empty. Set it to the password of the user $name."
    if declares "([Uu][Ss][Ee][Rr] $name|[Aa][Cc][Ll][Ff][Ii][Ll][Ee])"; then
      log "WARNING: your line 'user $name' or your aclfile applies instead of $variable and that user's shipped rules."
    else
      printf 'user %s on %s%s %s\n' "$name" "$(hashed "$secret")" "$alternate" "$rules"
    fi
  done <<EOF
$table
EOF
}

print_inputs() {
  printf '%s\n' "$users"
  if [ "$kind" = sentinel ]; then
    hook
    printf '%s\n' "$template"
    has_own_login || printf '%s\n' "sentinel auth-pass $master_name $password"
    printf '%s\n' "requirepass $sentinel_password"
  else
    printf '%s\n' "$template" "requirepass $password"
    has_own_login || printf '%s\n' "masterauth $password"
  fi
}

# merge: reads the inputs, a line "---" and the saved file, and prints the new file.
merge() {
  USERS=$users ALTERNATE=$alternate VERSION=${version%% sha=*} LOG_PREFIX=$log_prefix LC_ALL=C awk -v is_new="$is_new" -v kind="$kind" -v master_name="$master_name" '
    function report(text) { if (!is_new) print ENVIRON["LOG_PREFIX"], text | "cat >&2" }
    function bare(text) { gsub(/^["\047]|["\047]$/, "", text); return text }
    function take_word(word) { match(value, /^[^ \t]*/); word = substr(value, 1, RLENGTH); sub(/^[^ \t]*[ \t]*/, "", value); return bare(word) }
    function checksum(text, sum, i) {
      for (i = 1; i <= length(text); i++) sum = (sum * 257 + code[substr(text, i, 1)]) % 1099511627689
      return sprintf("%.0f", sum)
    }

    # Of the aliases of a directive, this returns one that every supported server knows.
    function common_name(word) {
      word = tolower(word)
      sub(/slave/, "replica", word)
      if (word ~ /^primary(auth|user|-reboot)/) sub(/primary/, "master", word)
      if (word ~ /^(hash|list|zset)-max-/) sub(/listpack/, "ziplist", word)
      return word == "busy-reply-threshold" ? "lua-time-limit" : word
    }

    # This sets name, master, key and value. The lines with one key, such as "save" or "user alice", are replaced together.
    function parse(line) {
      value = line; master = ""
      gsub(/^[ \t]+|[ \t\r]+$/, "", value)
      key = name = value ~ /^#/ ? "" : common_name(take_word())
      if (name == "sentinel") {
        name = common_name(take_word())
        if (name !~ ENVIRON["GLOBAL_DIRECTIVES"]) master = take_word()
        key = "sentinel " name (master == "" ? "" : " " master)
      }
      if (name ~ /^(user|include|loadmodule)$/) key = key " " take_word()
      if (name ~ /^(client-output-buffer-limit|rename-command)$/) key = key " " common_name(take_word())
    }

    # This sets replaced[id] if the input takes the place of the saved lines.
    function decide(id, change) {
      if (applied[id] == (id in wanted ? checksum(wanted[id]) : "")) return
      if (!is_new && (id == "replicaof" || (id ~ /^sentinel monitor / && id in saved && id in wanted)))
        return report("kept the saved state instead of the input for " id ", because the sentinels choose the master")
      change = !(id in saved) ? "added" : !(id in wanted) ? "removed" : saved[id] != wanted[id] ? "replaced" : ""
      if (change == "" && last_server == "") return
      replaced[id] = 1
      if (change == "" || (id ~ /^include / && id in wanted) || !(id in saved || id in wanted)) return
      if (id ~ /pass|auth|user|secret|token|rename-command|loadmodule/) report(change " " id)
      else report(change " " id ":" (id in saved ? saved[id] : " unset") " ->" (id in wanted ? wanted[id] : " unset"))
    }
    function will_have(id) { return id in replaced ? id in wanted : id in saved }

    # A server saves some lines in a form that other servers refuse.
    function for_other_server(line, words, count, i) {
      if (key " " value == "latency-tracking-info-percentiles 50 99 99.9") return ""
      if (name == "master-reboot-down-after-period" && ENVIRON["VERSION"] ~ / v=6\./) return drop("Redis 6.2 lacks it")
      if (name == "user") sub(/ alldbs /, " ", line)
      if (name ~ /^master|ziplist|^lua-time-limit/) line = key " " value
      if (name == "save" && (count = split(value, words)) > 2)
        for (i = 1; i < count; i += 2) line = (i > 1 ? line "\n" : "") "save " words[i] " " words[i + 1]
      return line
    }
    function drop(reason) { report("left out " key ": " reason); return "" }

    # This returns a saved line, changed only if it would prevent the start or override a new password.
    function kept(line) {
      # The entry point of the Redis 8 image loads these, with this spelling, and a module cannot be loaded twice.
      if (index(key, "loadmodule /usr/local/lib/redis/modules//") == 1) return drop("the image loads its own modules")
      if (name == "user" && will_have("aclfile")) {
        report("WARNING: turned " key " into a comment. Declare it in the aclfile instead.")
        return "# " line
      }
      if (key == "user default" && "requirepass" in replaced && !(key in wanted)) {
        gsub(/ (#[0-9a-f]+|nopass|resetpass|">([^"\\]|\\.)*")/, "", line)
        line = line " resetpass " (password == "" ? "nopass" : "\">" password "\"" ENVIRON["ALTERNATE"])
      }
      # Some versions of Sentinel save a password without quotes, whatever it contains.
      if (line == key " " ENVIRON["REDIS_PASSWORD"] && name == "auth-pass") return with_quotes(ENVIRON["REDIS_PASSWORD"])
      if (name ~ /^(auth|sentinel)-pass$/ && value !~ /^("([^"\\]|\\.)*"|\047.*\047)$/) return with_quotes(value)
      return last_server == server ? line : for_other_server(line)
    }
    function with_quotes(text) {
      if (text ~ /^[^ \t"\047]+$/) return key " " text
      gsub(/["\\]/, "\\\\&", text)
      return key " \"" text "\""
    }

    # Without a record, a line that has been removed from the inputs looks like one that the operator has saved.
    function adopt(id, path) {
      path = id == "aclfile" ? substr(saved[id], 2) : id ~ /^(include|loadmodule) / ? substr(id, index(id, " ") + 1) : ""
      if (path ~ /^\/[^*?[]*$/ && (getline <path) < 0) applied[id] = "unknown"
      else if (id !~ /^(dir|replicaof|user default)?$|^latency-tracking-info|-epoch| (myid|monitor|known-)|modules\/\//)
        report("kept " id ", which is not among the inputs")
    }
    function emit(line) {
      if (master != "" && !will_have("sentinel monitor " master)) drop("this master is not monitored")
      else if (line != "") print line
    }

    BEGIN {
      for (i = 1; i < 256; i++) code[sprintf("%c", i)] = i
      server = checksum(ENVIRON["VERSION"])
    }
    $0 == "---" && !in_file { in_file = 1; next }
    in_file && /^# configure\.sh ran for server / { last_server = $6 ""; next }
    in_file && /^# configure\.sh ran for master / { next }
    in_file && /^# configure\.sh applied / { sum = $4 ""; sub(/^[^0-9]*[0-9]+ /, ""); sub(/\r$/, ""); applied[$0] = sum; next }
    { parse($0) }
    in_file { lines[++line_count] = $0; saved[key] = saved[key] " " bare(value); next }
    key == "requirepass" { password = bare(value) }
    key != "" {
      if (!(key in wanted)) keys[++key_count] = key
      inputs[++input_count] = $0
      wanted[key] = wanted[key] " " bare(value)
    }
    END {
      # requirepass takes one password, so the second needs a line for the default user.
      wanted["requirepass"] = wanted["requirepass"] ENVIRON["ALTERNATE"]
      if (ENVIRON["ALTERNATE"] != "" && !("user default" in saved || "user default" in wanted || "aclfile" in wanted))
        lines[++line_count] = "user default on \">" password "\"" ENVIRON["ALTERNATE"] " ~* &* +@all"
      # Redis 7.0 saves a category as its single commands, which would deny the users those of a later version.
      for (key in wanted) if (key ~ /^user / && index("\n" ENVIRON["USERS"], "\n" key " ")) wanted[key] = wanted[key] " " server
      # SENTINEL SET cannot bring back a script after SENTINEL REMOVE, and a file without a record may have the hook.
      hook = "sentinel notification-script " master_name
      if (!(hook in saved) || (last_server == "" && saved[hook] ~ /failover-hook\.sh$/)) applied[hook] = "unknown"
      if (last_server == "") for (key in saved) if (!(key in wanted || key in applied)) adopt(key)
      for (key in applied) if (!(key in wanted)) decide(key)
      print "# configure.sh ran for server", server
      if (kind == "sentinel" && master_name != "mymaster") print "# configure.sh ran for master", master_name
      for (i = 1; i <= key_count; i++) {
        decide(keys[i])
        print "# configure.sh applied", checksum(wanted[keys[i]]), keys[i]
      }
      if ("requirepass" in replaced && (will_have("aclfile") || "user default" in wanted))
        report("WARNING: your aclfile or \"user default\" line overrides requirepass. Change the password there too.")
      for (i = 1; i <= line_count; i++) {
        parse(lines[i])
        if (key == "") print lines[i]
        else if (!(key in replaced) && !(name == "include" && key in wanted)) emit(kept(lines[i]))
      }
      for (i = 1; i <= input_count; i++) {
        parse(inputs[i])
        if (key in replaced && name != "include") emit(inputs[i])
      }
      close("cat >&2")
    }'
}

case $option in '' | --listener) ;; *) fail "unknown option '$option'. The only one is --listener." ;; esac
check_passwords
password=$(quoted "${REDIS_PASSWORD:-}")
sentinel_password=$(quoted "${REDIS_SENTINEL_PASSWORD:-}")
if [ "$kind" = sentinel ]; then alternate=$(alternate_of REDIS_SENTINEL_PASSWORD); else alternate=$(alternate_of REDIS_PASSWORD); fi
template=$(with_includes "$folder/$kind.conf" 0)
if [ -s "$file" ]; then is_new=0 saved=$(cat "$file"); else is_new=1 saved=''; fi
if [ "$kind" = sentinel ]; then
  choose_master_name
  template=$(with_master_name)
  [ "$is_new" = 0 ] || check_master_name
fi
users=$(user_lines)
inputs=$(print_inputs)
[ "$is_new" = 0 ] || saved=$(first_role)
merged=$(printf '%s\n' "$inputs" --- "$saved" | merge)
[ "$merged" != "$saved" ] || exit 0

umask 077
if ! { printf '%s\n' "$merged" >"$file.new" && sync "$file.new" && mv "$file.new" "$file"; }; then
  rm -f "$file.new"
  [ -s "$file" ] || fail "cannot write $file."
  log "WARNING: cannot write $file, so the server starts without these changes. Check the disk, and restart it."
fi
