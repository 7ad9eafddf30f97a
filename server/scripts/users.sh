#!/bin/sh
# users.sh redis|sentinel [FILE]: prints "NAME shipped|declared RULES" for each ACL user of that kind of server, without passwords.
# users.txt has the shipped users. Each line "redis|sentinel NAME [RULES]" of FILE adds rules to one of them, or declares a further user,
# who starts with the rules of an application. With -6 or -7, the rules are for that version instead of the installed one.
set -eu
SCRIPTS=$(dirname "$0")
. "$SCRIPTS/core.sh"

fail() { printf '%s\n' "$*" >&2 && exit 2; }

# check_channel USER RULE: the shell's patterns are those of Redis, except for the sign of negation.
check_channel() {
  local pattern
  case $2 in
    [Aa][Ll][Ll][Cc][Hh][Aa]*) pattern='*' ;;
    '&'*) pattern=$(printf %s "${2#&}" | sed 's/\[^/[!/g') ;;
    *) return 0 ;;
  esac
  # shellcheck disable=SC2194,SC2254 # the pattern is the variable
  case __sentinel__:hello in
    $pattern) fail "the rule $2 lets the user $1 publish on __sentinel__:hello, and so replace the master. Name its channels, or write CHANNELS for those of all applications." ;;
  esac
}

# check_declarations: reads the lines of FILE. A server would refuse a mistake in the rules by itself.
check_declarations() {
  local servers name rules rule
  set -f
  while read -r servers name rules; do
    case $servers in
      '' | '#'*) continue ;;
      redis | sentinel) ;;
      *) fail "a line of the users begins with '$servers'. Write redis or sentinel, the user's name, and its rules." ;;
    esac
    case $name in
      default | sentinel) fail "no user can be declared as '$name', because the administrators use that name." ;;
      '' | *[!abcdefghijklmnopqrstuvwxyz0-9-]*) fail "a user is named '$name'. Use lowercase letters, digits and dashes." ;;
    esac
    for rule in $rules; do
      case $rule in
        *[\"\']*) fail "the rules of the user $name have quotes. Write them without." ;;
        [Nn][Oo][Pp][Aa][Ss][Ss] | [Rr][Ee][Ss][Ee][Tt] | [\>\<\#!]*) fail "the rules of the user $name set a password, or have a comment. Leave that out." ;;
      esac
      case $servers/$name/$rule/$rules in
        *resetkeys*) ;;
        redis/program/[~%]*) fail "the user program has all keys already. Write resetkeys before $rule, or declare another user." ;;
      esac
      rule=${rule#\(}
      [ "$servers" = sentinel ] || check_channel "$name" "${rule%\)}"
    done
  done
}

case ${1:-} in
  redis | sentinel) if is_redis_6; then servers=$1-6; else servers=$1-7; fi ;;
  redis-[67] | sentinel-[67]) servers=$1 ;;
  *) fail 'usage: users.sh redis|sentinel[-6|-7] [FILE]' ;;
esac
declarations=''
[ ! -f "${2:-}" ] || declarations=$(sed "1s/^$(printf '\357\273\277')//" "$2" | tr -d '\r')
printf '%s\n' "$declarations" | check_declarations

printf '%s\n' "$declarations" | awk -v kind="${servers%-*}" -v version="$servers" '
  $1 != kind && $1 != version { next }
  !($2 in rules) {
    names[++count] = $2
    origin[$2] = FILENAME == ARGV[1] ? "shipped" : "declared"
    rules[$2] = FILENAME == ARGV[1] ? "" : rules["APPLICATION"]
  }
  { for (i = 3; i <= NF; i++) rules[$2] = rules[$2] ($i ~ /^[A-Z]+$/ && $i in rules ? rules[$i] : " " $i) }
  END {
    for (n = 1; n <= count; n++) {
      name = names[n]
      gsub(/%USER%/, name, rules[name])
      if (name !~ /^[A-Z]+$/) print name, origin[name] rules[name]
    }
  }' "$SCRIPTS/users.txt" -
