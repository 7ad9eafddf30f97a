# shellcheck shell=sh
# The certificate of this pod, and what happens when it is renewed in the Secret while servers run. Redis reads the new one and goes on.
# Sentinel cannot: it ends and starts again with it, one after the other. Nobody takes one that those who live do not understand,
# unless the one before it has expired: then nobody understands anybody.

told_unfit=''

# copy_certificate FOLDER: as it is mounted now.
copy_certificate() (umask 077 && rm -rf "$1" && mkdir "$1" && cp "$TLS_DIR/ca.crt" "$TLS_DIR/tls.crt" "$TLS_DIR/tls.key" "$1/")

certificate_in() { cat "$1/ca.crt" "$1/tls.crt" "$1/tls.key" 2>/dev/null; }

certificate_changed() { tls && [ -f "$TLS_DIR/tls.key" ] && [ "$(certificate_in "$TLS_DIR")" != "$(certificate_in "$RUN_DIR/tls")" ]; }

# renew KIND: of the server in this pod; does nothing while nothing has changed.
renew() {
  certificate_changed || return 0
  expired=''
  if ! understood_by_all "$1" && ! has_expired "$1"; then
    [ -n "$told_unfit" ] || log 'keeping the current certificate: not every running pod has accepted the new one in the Secret redis-tls. If this persists, check its CA'
    told_unfit=yes
    return 0
  fi
  told_unfit=''
  case $1 in
    redis) reload_certificate ;;
    sentinel) if [ -n "$expired" ] || its_turn; then end_for_certificate; fi ;;
  esac
}

# understood_by_all KIND: succeeds if the server in this pod and the other pods (consent.sh) accept the mounted certificate, and it
# accepts theirs.
understood_by_all() (
  export TLS_FROM="$TLS_DIR"
  [ -n "$("near_$1" PING)" ] && peers_accept certificate 'sentinels peers' "$(setting await-seconds 60)"
)

# has_expired KIND: what the server here shows is not believed by those who have the same authority. Silence is not that.
has_expired() {
  case $(TLS_FROM="$RUN_DIR/tls" ASK_ERRORS=told "near_$1" PING) in
    *'certificate verify failed'*) expired=yes ;;
    *) return 1 ;;
  esac
}

reload_certificate() {
  rm -rf "$RUN_DIR/tls.before"
  copy_certificate "$RUN_DIR/tls.new" && mv "$RUN_DIR/tls" "$RUN_DIR/tls.before" && mv "$RUN_DIR/tls.new" "$RUN_DIR/tls"
  # The paths do not change, and setting one of them reloads all three files. Redis 6.2 accepts only one setting at a time.
  answer=$(near_redis CONFIG SET tls-cert-file "$RUN_DIR/tls/tls.crt")
  if [ "$answer" = OK ]; then
    remember_credentials
    log 'using the new certificate'
  else
    rm -rf "$RUN_DIR/tls" && mv "$RUN_DIR/tls.before" "$RUN_DIR/tls"
    log "cannot load the new certificate, keeping the current one: ${answer:-no reply}"
  fi
}

# its_turn: each sentinel has a part of the minute of its own, and goes only while all the others name a master.
its_turn() {
  [ $(($(date +%s) / $(setting turn-seconds 20) % SENTINELS)) -eq "${SELF#sentinel-}" ] &&
    [ "$(gather sentinels | grep -c ' names ')" -eq $((SENTINELS - 1)) ]
}

end_for_certificate() {
  log 'restarting to load the new certificate'
  near_sentinel SHUTDOWN
}
