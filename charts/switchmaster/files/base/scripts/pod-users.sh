# shellcheck shell=sh
# A pod's ACL users (users.sh). Each exists if the Secret has the key NAME-password.

# The output of users.sh, without the users that the server's own configuration declares.
USERS=$RUN_DIR/users
# This has a line "NAME PASSWORD" for each password that has been added to the running server.
users_allowed=$NEWLINE

# load_user_password NAME: sets REPLY, and fails if it is empty. The exporter's password never leaves its pod (exporter-password.sh).
load_user_password() {
  if [ "$1" = exporter ]; then read_line "${EXPORTER_DIR:-/run/exporter}/password"; else read_line "$AUTH_DIR/$1-password"; fi
  [ -n "$REPLY" ]
}

# list_users: reads the user's settings, and writes USERS.
list_users() {
  local own users name origin rules
  own=" $(awk '{ gsub(/["\047]/, "") } tolower($1) == "user" { printf "%s ", $2 }')"
  users=$(sh "$SCRIPTS/users.sh" "$SELF_KIND" "$CONFIG_DIR/users" 2>&1) || exit_with_error "$users"
  printf '%s\n' "$users" | while read -r name origin rules; do
    case $own in
      *" $name "*) ! load_user_password "$name" || log "WARNING: your line 'user $name' applies instead of that user's shipped rules and password" ;;
      *)
        printf '%s\n' "$name $rules" >&3
        if ! load_user_password "$name" && { [ "$origin" = declared ] || [ -f "$AUTH_DIR/$name-password" ]; }; then
          log "WARNING: the user $name does not exist until the Secret has a password in the key $name-password"
        fi
        ;;
    esac
  done 3>"$USERS"
}

# for_each_user FUNCTION: calls it with NAME PASSWORD RULES for each user that has a password. Fails if a call does.
for_each_user() {
  local name rules result=0
  [ -f "$USERS" ] || return 0
  while read -r name rules; do
    ! load_user_password "$name" || "$1" "$name" "$REPLY" "$rules" </dev/null || result=1
  done <"$USERS"
  return "$result"
}

# user_setting NAME PASSWORD RULES: prints the line for the server's configuration.
user_setting() { printf 'user %s on %s %s\n' "$1" "$(quoted ">$2")" "$3"; }

# is_allowed NAME PASSWORD: succeeds if allow_password has added it. It starts no process.
is_allowed() { case $users_allowed in *"$NEWLINE$1 $2$NEWLINE"*) ;; *) return 1 ;; esac; }

# allow_password NAME PASSWORD [RULES]: adds it to the server, once, and the user too if it is missing. It is also added with a trailing
# newline, as in a Secret that was made from a file, because a program that reads it from a variable sends that newline.
allow_password() {
  local word rules='' reply
  ! is_allowed "$1" "$2" || return 0
  case $NEWLINE$(ask_self ACL USERS)$NEWLINE in
    *"$NEWLINE$1$NEWLINE"*) ;;
    *"${NEWLINE}default$NEWLINE"*) rules="on ${3:-}" ;;
    *) return 1 ;;
  esac
  word=$(quoted ">$2")
  reply=$(printf 'ACL SETUSER %s %s %s %s\n' "$1" "$word" "${word%?}\n\"" "$rules" | ask_self)
  [ "$reply" = OK ] || { log_once "WARNING: could not update the user $1: ${reply:-no reply}" && return 1; }
  case $1/$rules/$users_allowed in
    default/*) ;;
    "$1"/on*) log "added the user $1" ;;
    *"$NEWLINE$1 "*) log "using the new $1-password; this server also accepts the previous one until it restarts" ;;
  esac
  users_allowed="$users_allowed$1 $2$NEWLINE"
}
