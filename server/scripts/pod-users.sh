# shellcheck shell=sh
# A pod's ACL users (users.sh). Each can log in if the Secret has the key NAME-password.

# The output of users.sh, without the users that the server's own configuration declares.
USERS=$RUN_DIR/users
# This has a line "NAME PASSWORD" for each password that has been added to the running server, the latest first.
users_allowed=$NEWLINE
users_updated=''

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
          log "WARNING: the user $name is disabled until the Secret has a password in the key $name-password"
        fi
        ;;
    esac
  done 3>"$USERS"
}

# user_settings: prints the lines for the server's configuration. Users without a password are there too, so that a mistake in their rules
# stops the rollout that brings it. The server prints a line that it refuses, so they have only a hash.
user_settings() {
  local name rules login
  [ -f "$USERS" ] || return 0
  while read -r name rules; do
    login=off
    ! load_user_password "$name" || login="on #$(printf %s "$REPLY" | sha256sum | cut -d ' ' -f 1)"
    printf 'user %s %s %s\n' "$name" "$login" "$rules"
  done <"$USERS"
}

# for_each_user FUNCTION: calls it with NAME PASSWORD for each user that has a password. Fails if a call does.
for_each_user() {
  local name result=0
  [ -f "$USERS" ] || return 0
  while read -r name _; do
    ! load_user_password "$name" || "$1" "$name" "$REPLY" </dev/null || result=1
  done <"$USERS"
  return "$result"
}

# is_allowed NAME PASSWORD: succeeds if allow_password has added it last. It starts no process.
is_allowed() {
  local latest="${users_allowed#*"$NEWLINE$1 "}"
  [ "${latest%%"$NEWLINE"*}" = "$2" ]
}

# allow_password NAME PASSWORD: adds it to the server, once. It is also added with a trailing newline, as in a Secret that was made from
# a file, because a program that reads it from a variable sends that newline.
allow_password() {
  local word
  ! is_allowed "$1" "$2" || return 0
  word=$(quoted ">$2")
  [ "$(printf 'ACL SETUSER %s on %s %s\n' "$1" "$word" "${word%?}\n\"" | ask_self)" = OK ] || return 1
  users_allowed="$NEWLINE$1 $2$users_allowed"
  [ "$1" = default ] || [ -z "$users_updated" ] || log "using the new $1-password; this server also accepts any previous one until it restarts"
}

# update_users: gives the running server the passwords that the Secret has gained. Those of the first round are not new.
update_users() { ! for_each_user allow_password || users_updated=yes; }
