#!/bin/sh
# exporter-password.sh KEY ADDRESS: the password in this key of the Secret, for the server there, in the form in which redis_exporter
# reads one from a file.
set -eu
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
for part in lib surroundings; do
  # shellcheck source=/dev/null
  . "$SCRIPTS/$part.sh"
done

await_file "$AUTH_DIR/$1" "the Secret redis-auth is missing or has no key $1. Create it or add the key."
password=$(SECRETS_FROM=$AUTH_DIR read_secret "$1" | sed 's/[\\"]/\\&/g')
umask 077
# With TLS and without: the exporter looks for the address that it was given.
printf '{"redis://%s":"%s","rediss://%s":"%s"}\n' "$2" "$password" "$2" "$password" >"$RUN_DIR/passwords.json"
