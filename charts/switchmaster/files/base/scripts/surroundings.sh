# shellcheck shell=sh
# What has to be there before a server can start. What is missing is said, and nothing is started without it.

refuse() {
  log "ERROR: $*"
  # Long enough for a person to see the pod and its log before the kubelet's back-off grows.
  sleep "${REFUSAL_SECONDS:-3}"
  exit 1
}

whole_number() {
  case $1 in
    '' | *[!0-9]*) return 1 ;;
  esac
}

check_surroundings() {
  mkdir -p "$RUN_DIR" "$STATE_DIR" || refuse "cannot write to $DATA_DIR or $RUN_DIR. Check that the volume is mounted and writable for user $(id -u)."
  # What a container before this one in the same pod was in the middle of.
  rm -rf "$RUN_DIR"/facts.* "$RUN_DIR"/picks.*
  [ -n "$SERVER" ] || refuse "this image has neither redis-server nor valkey-server on its PATH. Use redis:7.0 or later, or valkey/valkey:8."
  [ -n "$CLI" ] || refuse "this image has neither redis-cli nor valkey-cli on its PATH. Use redis:7.0 or later, or valkey/valkey:8."
  case $("$SERVER" --version 2>/dev/null) in
    *' v='[1-5].* | *' v=6.0.'*) refuse "the server of this image is older than Redis 6.2. Use redis:7.0 or later, or valkey/valkey:8." ;;
  esac
  { whole_number "$REPLICAS" && [ "$REPLICAS" -ge 1 ]; } ||
    refuse "the setting replicas is '$REPLICAS'. Set it to the number of redis pods, at least 1."
  count_pods
  read_line "$CONFIG_DIR/redis-pods"
  [ "${line:-$REPLICAS}" = "$REPLICAS" ] ||
    refuse "redis-pods in the ConfigMap redis-switches is '$line'. Set it to the number of redis pods, 1 to 10, and create a Service for each."
  { whole_number "$SENTINELS" && [ "$SENTINELS" -ge 3 ] && [ $((SENTINELS % 2)) -eq 1 ]; } ||
    refuse "the setting sentinels is '$SENTINELS'. It must be odd and at least 3, so that a majority remains when one sentinel is down."
  for time in down-after-ms failover-timeout-ms; do
    whole_number "$(setting $time 1000)" || refuse "the setting $time is '$(setting $time '')'. Set it to a number of milliseconds."
  done
  case $ANNOUNCE in
    clusterip | hostnames) ;;
    *) refuse "ANNOUNCE is '$ANNOUNCE'. Set it to clusterip or hostnames." ;;
  esac
  check_addresses
  take_secrets
  check_external
}

# take_secrets: what is mounted now is what the server of this pod starts with, and what the scripts use beside it. A
# certificate of another authority that comes later would not be understood by it. A Secret that somebody has deleted meanwhile
# is waited for: without a password a server would let everybody in.
take_secrets() {
  await_file "$AUTH_DIR/password" "the Secret redis-auth with the keys password and sentinel-password is not mounted. Create it, or apply the component no-password."
  await_file "$AUTH_DIR/sentinel-password" "the Secret redis-auth has no key sentinel-password. Add it."
  if tls; then
    for file in ca.crt tls.crt tls.key; do
      await_file "$TLS_DIR/$file" "the Secret redis-tls with the keys ca.crt, tls.crt and tls.key is not mounted, or has no $file. Create it."
    done
  fi
  rm -rf "$RUN_DIR/auth"
  (umask 077 && mkdir "$RUN_DIR/auth" && cp "$AUTH_DIR/password" "$AUTH_DIR/sentinel-password" "$RUN_DIR/auth/")
  ! tls || copy_certificate "$RUN_DIR/tls"
}

# secrets_changed: since this pod took them.
secrets_changed() {
  [ "$(mounted "$AUTH_DIR" "$TLS_DIR")" != "$(mounted "$RUN_DIR/auth" "$RUN_DIR/tls")" ]
}

mounted() {
  cat "$1/password" "$1/sentinel-password"
  ! tls || certificate_in "$2"
}

check_addresses() {
  missing=''
  for name in $(redis_names) $(sentinel_names); do
    [ -n "$(host_of "$name")" ] || missing="$missing ${PREFIX}$name"
  done
  # A container gets the variables of the Services that exist when it is created, so the next one will have them.
  [ -z "$missing" ] || refuse "the environment has no variables for the Services$missing. Create the Services; the container sees them after its next restart."
}

# await_file FILE TEXT: a mounted file appears some time after its Secret was created.
await_file() {
  until [ -f "$1" ]; do
    say "WAITING: $2"
    waiting
    sleep 1
  done
}

# waiting: tells the probes that this container is alive although no server listens, and what for, as it was said last.
waiting() {
  echo "${said:-starting}" >"$RUN_DIR/waiting"
}

for part in certificates external; do
  # shellcheck source=/dev/null
  . "$SCRIPTS/$part.sh"
done
