# shellcheck shell=sh disable=SC2154
# A password that is changed in the Secret while servers run. Each server accepts the new one beside the old one as soon as
# its pod sees it; once all that live do, the pods use it among themselves. From then on each may start again, with the new
# one alone, and nobody refuses it. Between some password and none there is no such way: a server has the one or the other.

let_in=''

# rotate KIND: of the server in this pod; does nothing while nothing has changed.
rotate() {
  unfit=''
  for key in password sentinel-password; do
    read_line "$AUTH_DIR/$key" && new=$line
    load_secret "$key" && old=$secret
    if [ -z "$new" ] || [ -z "$old" ]; then
      [ "$new" = "$old" ] || unfit="$unfit $key"
      continue
    fi
    case $1/$key in
      redis/password | sentinel/sentinel-password) let_in "$1" "$new" ;;
    esac
    [ "$new" != "$old" ] || continue
    all_accept "$key" || continue
    case $1/$key in
      redis/password) tell redis 'CONFIG SET masterauth' "$new" ;;
      sentinel/password) tell sentinel "SENTINEL SET $MASTER_NAME auth-pass" "$new" ;;
      sentinel/sentinel-password) tell sentinel 'SENTINEL CONFIG SET sentinel-pass' "$new" ;;
    esac || continue
    (umask 077 && printf %s "$new" >"$RUN_DIR/auth/$key.new") && mv "$RUN_DIR/auth/$key.new" "$RUN_DIR/auth/$key"
    remember_credentials
    log "using the new $key; this server also accepts its previous password until it restarts"
  done
  [ -z "$unfit" ] || say "a password cannot be added or removed while the pods run (changed keys:$unfit). Hibernate the cluster, then wake it"
}

# passwords_taken_in: those that are mounted are in use.
passwords_taken_in() {
  for key in password sentinel-password; do
    load_secret "$key"
    read_line "$AUTH_DIR/$key"
    [ "$line" = "$secret" ] || return 1
  done
}

# let_in KIND SECRET: whoever shows it, once for each. With a newline behind it as well, as a Secret that was made from a file has
# it: the exporter, and every program that gets it in a variable, shows all of it.
let_in() {
  [ "$2" != "$let_in" ] || return 0
  word=$(quoted ">$2")
  [ "$(printf 'ACL SETUSER default %s %s\n' "$word" "${word%?}\n\"" | "near_$1")" != OK ] || let_in=$2
}

# tell KIND COMMAND SECRET: not as an argument of the process, which others could read. A server that does not say that it has
# taken it is told again on the next look.
tell() { [ "$(printf '%s %s\n' "$2" "$(quoted "$3")" | "near_$1")" = OK ]; }

# all_accept KEY: succeeds if the servers that ask for this key of the Secret accept its mounted value (consent.sh). A silent one is
# waited for only briefly, because a pod that restarts meanwhile accepts nothing but the new password.
all_accept() (
  export SECRETS_FROM="$AUTH_DIR"
  case $1 in password) kind=peers ;; *) kind=sentinels ;; esac
  peers_accept "$1" "$kind" 15
)
