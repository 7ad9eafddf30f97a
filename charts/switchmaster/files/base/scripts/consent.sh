# shellcheck shell=sh disable=SC2154
# Decides whether the other pods accept this pod's passwords and certificate. A timeout is not acceptance: a peer that is slow
# looks exactly like one that is gone, and a pod that starts with credentials of its own splits the cluster.
# "Facts" are the lines that gather.sh prints.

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
  program=$1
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
# that a lost node blocks nobody for ever, replies from at least half of the pods are enough once the argument is 1.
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

# fingerprint AUTH-FOLDER TLS-FOLDER: prints a digest of the passwords and the certificate in these folders.
fingerprint() {
  {
    for key in password sentinel-password; do read_line "$1/$key" && printf '%s\n' "$line"; done
    ! tls || cat "$2/ca.crt" "$2/tls.crt" "$2/tls.key" 2>/dev/null
  } | sha256sum | cut -d ' ' -f 1
}

# remember_credentials: records on the volume that the cluster has accepted the credentials in use. On a full disk it records
# nothing, and the next start asks for proof again.
remember_credentials() { { fingerprint "$RUN_DIR/auth" "$RUN_DIR/tls" >"$STATE_DIR/credentials"; } 2>/dev/null || :; }

trial_of=''

# weigh FACTS: sets weighed to the facts with earlier refusals carried over. Both that memory and trial_began, the time from which
# silent peers are waited for, start again when the credentials change.
weigh() {
  credentials=$(fingerprint "$RUN_DIR/auth" "$RUN_DIR/tls")
  if [ "$credentials" != "$trial_of" ]; then
    trial_of=$credentials trial_began=$(date +%s) weighed=''
  fi
  weighed=$(printf '%s\n' "$1" | carry_refusals "$weighed")
}

# unproven PATIENCE-SECONDS: after weigh. Succeeds, and prints why, if this pod has to wait for evidence. Credentials with which it
# has run in this cluster before need none.
unproven() {
  read_line "$STATE_DIR/credentials"
  [ "$line" != "$trial_of" ] || return 1
  unheard=$(printf '%s\n' "$weighed" | missing_evidence $(($(date +%s) - trial_began >= $1)))
  [ -n "$unheard" ] && echo "no running pod has accepted this pod's passwords and certificate yet: no reply from$unheard"
}

# admitted MASTER-ADDRESS: after weigh. Succeeds if a sentinel may start, and logs the reason if not.
admitted() {
  obstacle=$(printf '%s\n' "$weighed" | refusal_of "$1")
  [ -n "$obstacle" ] || obstacle=$(unproven 10) || return 0
  say "WAITING: $obstacle"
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
  since_file=$RUN_DIR/accepted-$1
  accepted=$(gather "$2" | acceptance)
  if [ "$accepted" != most ]; then
    rm -f "$since_file"
    [ "$accepted" = all ]
    return
  fi
  credentials=$(fingerprint "$AUTH_DIR" "$TLS_DIR")
  read_line "$since_file"
  if [ "${line% *}" != "$credentials" ]; then
    echo "$credentials $(date +%s)" >"$since_file"
    return 1
  fi
  [ $(($(date +%s) - ${line#* })) -ge "$3" ]
}

# verdict_of_redis: reads facts. Prints "accept" or "refuse" if all redis pods that replied do so, and otherwise nothing.
verdict_of_redis() {
  tally 'END { if (!running["redis"] != !refusing["redis"]) print (running["redis"] ? "accept" : "refuse") }'
}

# is_locked_out: succeeds if the redis pods refuse the credentials that this sentinel runs with and accept those in the Secrets.
# Its own server cannot vouch for the restored ones, so the usual rotation would never take them.
is_locked_out() (
  certificate_changed || ! passwords_taken_in || return 1
  [ "$(gather peers | verdict_of_redis)" = refuse ] || return 1
  export SECRETS_FROM="$AUTH_DIR" TLS_FROM="$TLS_DIR"
  [ "$(gather peers | verdict_of_redis)" = accept ]
)
