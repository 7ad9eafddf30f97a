# shellcheck shell=sh
# A pod's passwords and certificate: its copy of the Secrets, the proof that the other pods accept them, and their rotation.
# Needs core-discovery.sh, which describes the facts. Rotation also needs pod-users.sh.

trial_fingerprint=''          # The credentials that a starting pod is trying.
trial_began=0                 # Since when it has waited for silent peers.
trial_facts=''                # The latest facts, with earlier refusals carried over.
rotation_warned=''            # Set once the log says that the new certificate is not accepted.

# --- The pod's copy of the Secrets ---

# copy_secrets: the server and the scripts use a copy, because the running server would reject a later certificate from another CA.
# This waits for a Secret that has been deleted, because a server without a password would let everybody in.
copy_secrets() {
  local file
  await_file "$AUTH_DIR/password" "the Secret redis-auth with the keys password and sentinel-password is not mounted. Create it, or apply the component no-password."
  await_file "$AUTH_DIR/sentinel-password" "the Secret redis-auth has no key sentinel-password. Add it."
  if uses_tls; then
    for file in ca.crt tls.crt tls.key; do
      await_file "$TLS_DIR/$file" "the Secret redis-tls with the keys ca.crt, tls.crt and tls.key is not mounted, or has no $file. Create it."
    done
  fi
  await_passwords
  rm -rf "$RUN_DIR/auth"
  (umask 077 && mkdir "$RUN_DIR/auth" && cp "$AUTH_DIR/password" "$AUTH_DIR/sentinel-password" "$RUN_DIR/auth/")
  ! uses_tls || copy_certificate "$RUN_DIR/tls"
}

# await_passwords: a command that fails, such as a missing openssl, leaves a Secret with empty values. The manifests always set auth, so
# only scripts that run without them lack it.
await_passwords() {
  local auth key
  auth=$(setting auth unset)
  case $auth in all | redis | none | unset) ;; *) exit_with_error "the setting auth is '$auth'. Set it to all, redis or none." ;; esac
  for key in password sentinel-password; do
    until read_line "$AUTH_DIR/$key" && [ -n "$REPLY" ]; do
      case $auth/$key in
        none/* | redis/sentinel-password) break ;;
        unset/*) log_once 'WARNING: a password is empty, so everybody gets in' && break ;;
      esac
      log_once "WAITING: the key $key of the Secret redis-auth is empty. Give it a password, or turn authentication off explicitly."
      mark_waiting
      sleep 1
    done
  done
}

# copy_certificate FOLDER: copies the mounted certificate there.
copy_certificate() (umask 077 && rm -rf "$1" && mkdir "$1" && cp "$TLS_DIR/ca.crt" "$TLS_DIR/tls.crt" "$TLS_DIR/tls.key" "$1/")

certificate_in() { cat "$1/ca.crt" "$1/tls.crt" "$1/tls.key" 2>/dev/null; }

# secrets_in AUTH-FOLDER TLS-FOLDER
secrets_in() {
  cat "$1/password" "$1/sentinel-password"
  ! uses_tls || certificate_in "$2"
}

# These three compare the mounted Secrets with the pod's copy.
secrets_changed() {
  [ "$(secrets_in "$AUTH_DIR" "$TLS_DIR")" != "$(secrets_in "$RUN_DIR/auth" "$RUN_DIR/tls")" ]
}

certificate_changed() { uses_tls && [ -f "$TLS_DIR/tls.key" ] && [ "$(certificate_in "$TLS_DIR")" != "$(certificate_in "$RUN_DIR/tls")" ]; }

passwords_are_current() {
  local key secret
  for key in password sentinel-password; do
    load_secret "$key" && secret=$REPLY
    read_line "$AUTH_DIR/$key"
    [ "$REPLY" = "$secret" ] || return 1
  done
}

# fingerprint AUTH-FOLDER TLS-FOLDER: prints a digest of the passwords and the certificate in these folders.
fingerprint() {
  local key
  {
    for key in password sentinel-password; do read_line "$1/$key" && printf '%s\n' "$REPLY"; done
    ! uses_tls || cat "$2/ca.crt" "$2/tls.crt" "$2/tls.key" 2>/dev/null
  } | sha256sum | cut -d ' ' -f 1
}

# remember_credentials: records on the volume that the cluster has accepted the credentials in use. On a full disk it records
# nothing, and the next start asks for proof again.
remember_credentials() { { fingerprint "$RUN_DIR/auth" "$RUN_DIR/tls" >"$STATE_DIR/credentials"; } 2>/dev/null || :; }

# --- Whether the other pods accept them ---
# A timeout is not acceptance: a slow peer looks exactly like one that is gone, and a pod that starts with credentials of its own splits
# the cluster.

# An awk prelude that sorts the facts. It sets, by kind (redis or sentinel): running[kind], the peers whose server accepted this
# pod, and refusing[kind]. is_silent(name) is true for a configured peer about which nothing is known. A spare Service without a
# pod is always silent, so it does not count. A pod whose board replied, or whose proxy hung up, runs no server.
# shellcheck disable=SC2016 # awk's variables
TALLY='
  function is_silent(name, number) {
    number = name; sub(/.*-/, "", number)
    return state_of[name] == "silent" && !(name in on_board) && (kind_of[name] == "sentinel" || number + 0 < pods)
  }
  function count_silent(name) { for (name in state_of) if (is_silent(name)) { silent[kind_of[name]]++; unheard = unheard " " name } }
  { kind = $1; name = $2; state = kind == "sentinel" ? $3 : $4 }
  kind == "board" && state != "silent" { on_board[name]; boards++ }
  (kind == "redis" || kind == "sentinel") && name != "joined" {
    kind_of[name] = kind
    state_of[name] = $NF == "proxy" && state == "silent" ? "absent" : state
    if (state == "serves" || state == "names" || state == "unknowing") running[kind]++
    if (state == "refuses") refusing[kind]++
  }'

# tally PROGRAM [AWK-OPTION...]: runs an awk program behind the prelude, on the facts from standard input.
tally() {
  local program="$1"
  shift
  awk -v pods="$REPLICAS" -v sentinels="$SENTINELS" -v own="${SELF%-*}" "$@" "$TALLY$program"
}

# carry_refusals EARLIER-FACTS: reads the current facts and prints them. A peer that refused earlier and is silent now still
# refuses, unless another running peer of its kind accepts this pod.
# shellcheck disable=SC2016 # awk's variables
carry_refusals() {
  EARLIER=$1 tally '
    BEGIN {
      for (n = split(ENVIRON["EARLIER"], earlier, "\n"); n; n--) {
        split(earlier[n], word, " ")
        if (word[word[1] == "sentinel" ? 3 : 4] == "refuses") refusal[word[2]] = earlier[n]
      }
    }
    { fact[NR] = $0; if (kind == "redis" || kind == "sentinel") peer[NR] = name }
    END {
      for (n = 1; n <= NR; n++) {
        name = peer[n]
        print (name in refusal && is_silent(name) && !running[kind_of[name]] ? refusal[name] : fact[n])
      }
    }'
}

# missing_evidence PATIENCE-IS-OVER: reads facts. Prints nothing if they prove that new credentials fit the cluster, and otherwise
# the silent peers. Proof is, for each kind that matters, a running peer that accepts them or the certainty that none runs. So
# that a lost node blocks no pod for ever, replies from at least half of the pods are enough once the argument is 1.
missing_evidence() {
  tally '
    END {
      count_silent()
      redis_proven = running["redis"] || !silent["redis"]
      cold_start = boards >= pods
      sentinels_proven = own == "redis" || running["sentinel"] || !silent["sentinel"] || cold_start
      enough_redis = redis_proven || (own == "redis" ? silent["redis"] * 2 <= pods : boards * 2 >= pods)
      enough_sentinels = sentinels_proven || silent["sentinel"] * 2 < sentinels
      if (!(redis_proven && sentinels_proven) && !(overdue && enough_redis && enough_sentinels)) print unheard
    }' -v overdue="$1"
}

# refusal_of MASTER-ADDRESS: reads facts, prints the refusal that keeps a sentinel from starting, if any: that of a sentinel, or
# that of a redis pod unless the master accepts. A sentinel marks every server down that it cannot talk to, and a majority of
# such sentinels would promote a second master.
# shellcheck disable=SC2016 # awk's variables
refusal_of() {
  awk -v master="$1" '
    { kind = $1; name = $2; address = $3; state = kind == "sentinel" ? $3 : $4 }
    kind == "redis" && address == master && state == "serves" { served = 1 }
    state == "refuses" { sub(/^.* refuses /, ""); refusal[kind] = "refused by " name " (" $0 ")" }
    END { if (refusal["sentinel"] != "") print refusal["sentinel"]; else if (!served) print refusal["redis"] }'
}

# update_trial FACTS: sets trial_facts. The trial starts again when the credentials change.
update_trial() {
  local credentials
  credentials=$(fingerprint "$RUN_DIR/auth" "$RUN_DIR/tls")
  if [ "$credentials" != "$trial_fingerprint" ]; then
    trial_fingerprint=$credentials trial_began=$(date +%s) trial_facts=''
  fi
  trial_facts=$(printf '%s\n' "$1" | carry_refusals "$trial_facts")
}

# why_unproven PATIENCE-SECONDS: succeeds, and prints why, if the trial still lacks evidence. Credentials with which this pod has run
# in the cluster before need none.
why_unproven() {
  local unheard
  read_line "$STATE_DIR/credentials"
  [ "$REPLY" != "$trial_fingerprint" ] || return 1
  unheard=$(printf '%s\n' "$trial_facts" | missing_evidence $(($(date +%s) - trial_began >= $1)))
  [ -n "$unheard" ] && echo "no running pod has accepted this pod's passwords and certificate yet: no reply from$unheard"
}

# sentinel_is_admitted MASTER-ADDRESS: succeeds if the trial allows a sentinel to start, and logs the reason if not.
sentinel_is_admitted() {
  local obstacle
  obstacle=$(printf '%s\n' "$trial_facts" | refusal_of "$1")
  [ -n "$obstacle" ] || obstacle=$(why_unproven 10) || return 0
  log_once "WAITING: $obstacle"
  return 1
}

# acceptance: reads facts gathered with changed credentials. Prints "all" if every peer accepts them or runs no server, "most" if
# none refuses and at most half of each kind is silent, and otherwise "few".
acceptance() {
  tally '
    END {
      count_silent()
      if (refusing["redis"] || refusing["sentinel"] || silent["redis"] * 2 > pods || silent["sentinel"] * 2 > sentinels) print "few"
      else print (unheard == "" ? "all" : "most")
    }'
}

# peers_accept SUBJECT "KIND..." PATIENCE-SECONDS: succeeds if a running pod may switch to the mounted credentials, which the caller
# selects with SECRETS_FROM or TLS_FROM. "most" has to hold for the given time without interruption.
peers_accept() {
  local since_file="$RUN_DIR/accepted-$1" accepted credentials
  accepted=$(gather "$2" | acceptance)
  if [ "$accepted" != most ]; then
    rm -f "$since_file"
    [ "$accepted" = all ]
    return
  fi
  credentials=$(fingerprint "$AUTH_DIR" "$TLS_DIR")
  read_line "$since_file"
  if [ "${REPLY% *}" != "$credentials" ]; then
    echo "$credentials $(date +%s)" >"$since_file"
    return 1
  fi
  [ $(($(date +%s) - ${REPLY#* })) -ge "$3" ]
}

# verdict_of_redis: reads facts. Prints "accept" or "refuse" if all redis pods that replied do so, and otherwise nothing.
verdict_of_redis() {
  tally 'END { if (!running["redis"] != !refusing["redis"]) print (running["redis"] ? "accept" : "refuse") }'
}

# is_locked_out: succeeds if the redis pods refuse the credentials that this sentinel runs with and accept those in the Secrets.
# Its own server cannot vouch for the restored ones, so the usual rotation would never take them.
is_locked_out() {
  certificate_changed || ! passwords_are_current || return 1
  [ "$(gather peers | verdict_of_redis)" = refuse ] || return 1
  [ "$(SECRETS_FROM=$AUTH_DIR TLS_FROM=$TLS_DIR gather peers | verdict_of_redis)" = accept ]
}

# --- Rotating passwords ---
# A server accepts a new password beside the old one as soon as its pod sees it. Once all running servers do, the pods use it among
# themselves. Any pod may then restart with only the new password. This cannot add or remove a password, because a server cannot both
# require one and not.

# rotate_passwords: does nothing while the Secret is unchanged.
rotate_passwords() {
  local unfit='' key new old
  update_users
  for key in password sentinel-password; do
    read_line "$AUTH_DIR/$key" && new=$REPLY
    load_secret "$key" && old=$REPLY
    if [ -z "$new" ] || [ -z "$old" ]; then
      [ "$new" = "$old" ] || unfit="$unfit $key"
      continue
    fi
    case $SELF_KIND/$key in
      redis/password | sentinel/sentinel-password) allow_password default "$new" ;;
    esac
    [ "$new" != "$old" ] || continue
    peers_accept_password "$key" || continue
    case $SELF_KIND/$key in
      redis/password) send_password 'CONFIG SET masterauth' "$new" ;;
      sentinel/password) send_password "SENTINEL SET $MASTER_NAME auth-pass" "$new" ;;
      sentinel/sentinel-password) send_password 'SENTINEL CONFIG SET sentinel-pass' "$new" ;;
    esac || continue
    (umask 077 && printf %s "$new" >"$RUN_DIR/auth/$key.new") && mv "$RUN_DIR/auth/$key.new" "$RUN_DIR/auth/$key"
    remember_credentials
    log "using the new $key; this server also accepts its previous password until it restarts"
  done
  [ -z "$unfit" ] || log_once "a password cannot be added or removed while the pods run (changed keys:$unfit). Hibernate the cluster, then wake it"
}

# send_password COMMAND PASSWORD: uses standard input, because others can read the arguments of a process. If the server does not
# confirm it, the next rotate_passwords tries again.
send_password() { [ "$(printf '%s %s\n' "$1" "$(quoted "$2")" | ask_self)" = OK ]; }

# peers_accept_password KEY: succeeds if the servers that require this key of the Secret accept its mounted value. A silent one is
# awaited only briefly, because a pod that restarts meanwhile accepts nothing but the new password.
peers_accept_password() (
  local kind
  export SECRETS_FROM="$AUTH_DIR"
  case $1 in password) kind=peers ;; *) kind=sentinels ;; esac
  peers_accept "$1" "$kind" 15
)

# --- Renewing the certificate ---
# Redis reloads a certificate while it runs. Sentinel cannot, so the sentinels restart in turn. No pod switches to a certificate that
# the running pods reject, unless the current one has expired, in which case no connection works anyway.

# renew_certificate: does nothing while the Secret is unchanged.
renew_certificate() {
  local expired
  certificate_changed || return 0
  expired=''
  if ! peers_accept_certificate && ! { certificate_has_expired && expired=yes; }; then
    [ -n "$rotation_warned" ] || log 'keeping the current certificate: not every running pod has accepted the new one in the Secret redis-tls. If this persists, check its CA'
    rotation_warned=yes
    return 0
  fi
  rotation_warned=''
  case $SELF_KIND in
    redis) reload_certificate ;;
    sentinel) if [ -n "$expired" ] || is_turn_to_restart; then restart_for_certificate; fi ;;
  esac
}

# peers_accept_certificate: succeeds if this pod's server and the other pods accept the mounted certificate, and it accepts theirs.
peers_accept_certificate() (
  export TLS_FROM="$TLS_DIR"
  [ -n "$(ask_self PING)" ] && peers_accept certificate 'sentinels peers' "$(setting await-seconds 60)"
)

# certificate_has_expired: succeeds if this pod's server fails verification against its own CA. Silence does not count.
certificate_has_expired() {
  case $(TLS_FROM="$RUN_DIR/tls" ASK_ERRORS=told ask_self PING) in
    *'certificate verify failed'*) ;;
    *) return 1 ;;
  esac
}

reload_certificate() {
  local answer
  rm -rf "$RUN_DIR/tls.before"
  copy_certificate "$RUN_DIR/tls.new" && mv "$RUN_DIR/tls" "$RUN_DIR/tls.before" && mv "$RUN_DIR/tls.new" "$RUN_DIR/tls"
  # The paths do not change, and setting one of them reloads all three files. Redis 6.2 accepts only one setting at a time.
  answer=$(ask_self CONFIG SET tls-cert-file "$RUN_DIR/tls/tls.crt")
  if [ "$answer" = OK ]; then
    remember_credentials
    log 'using the new certificate'
  else
    rm -rf "$RUN_DIR/tls" && mv "$RUN_DIR/tls.before" "$RUN_DIR/tls"
    log "cannot load the new certificate, keeping the current one: ${answer:-no reply}"
  fi
}

# is_turn_to_restart: each sentinel has its own part of the minute, and restarts only while all the others report a master.
is_turn_to_restart() {
  [ $(($(date +%s) / $(setting turn-seconds 20) % SENTINELS)) -eq "${SELF#sentinel-}" ] &&
    [ "$(gather sentinels | grep -c ' names ')" -eq $((SENTINELS - 1)) ]
}

restart_for_certificate() {
  log 'restarting to load the new certificate'
  ask_self SHUTDOWN
}
