#!/bin/sh
# exporter-password.sh KEY ADDRESS: writes the password in this key of the Secret to a password file for redis_exporter.
set -eu
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
. "$SCRIPTS/lib.sh"

await_file "$AUTH_DIR/$1" "the Secret redis-auth is missing or has no key $1. Create it or add the key."
password=$(SECRETS_FROM=$AUTH_DIR read_secret "$1" | sed 's/[\\"]/\\&/g')
umask 077
# The exporter looks up the address as it was given, with or without TLS.
printf '{"redis://%s":"%s","rediss://%s":"%s"}\n' "$2" "$password" "$2" "$password" >"$RUN_DIR/passwords.json"
