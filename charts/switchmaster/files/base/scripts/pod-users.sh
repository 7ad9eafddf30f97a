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

# user_settings: prints the lines for the server's configuration.
user_settings() {
  local name rules
  [ -f "$USERS" ] || return 0
  while read -r name rules; do
    ! load_user_password "$name" || printf 'user %s on %s %s\n' "$name" "$(quoted ">$REPLY")" "$rules"
  done <"$USERS"
}

# update_users: gives the running server the users and passwords that the Secret has gained. It starts no process while there are none.
update_users() {
  local name rules
  while read -r name rules; do
    ! load_user_password "$name" || allow_password "$name" "$REPLY" "$rules"
  done <"$USERS"
}

# allow_password NAME PASSWORD [RULES]: adds it to the server, once, and the user too if it is missing. It is also added with a trailing
# newline, as in a Secret that was made from a file, because a program that reads it from a variable sends that newline.
allow_password() {
  local word rules=''
  case $users_allowed in *"$NEWLINE$1 $2$NEWLINE"*) return 0 ;; esac
  case $(ask_self ACL USERS </dev/null | tr '\n' ' ' | sed 's/^/ /') in
    *" $1 "*) ;;
    *' default '*) rules="on ${3:-}" ;;
    *) return 0 ;;
  esac
  word=$(quoted ">$2")
  [ "$(printf 'ACL SETUSER %s %s %s %s\n' "$1" "$word" "${word%?}\n\"" "$rules" | ask_self)" = OK ] || return 0
  case $1/$rules/$users_allowed in
    default/*) ;;
    "$1"/on*) log "added the user $1" ;;
    *"$NEWLINE$1 "*) log "using the new $1-password; this server also accepts the previous one until it restarts" ;;
  esac
  users_allowed="$users_allowed$1 $2$NEWLINE"
}
