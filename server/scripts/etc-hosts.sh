# shellcheck shell=sh
# Keeps the pods' names in /etc/hosts. The servers resolve names in their main thread, and a lost node often takes a DNS pod with it.
# The hostnames component sets SWITCHMASTER_HOSTS_FILE, and mounts a writable copy of the kubelet's file there.

HOSTS_MARK='# The pods of this Switchmaster cluster'

# start_hosts_file: writes the Services' addresses from the environment, and then follows DNS in the background.
start_hosts_file() {
  local name
  [ "$ANNOUNCE" = hostnames ] || return 0
  if [ ! -w "${SWITCHMASTER_HOSTS_FILE:-}" ]; then
    log 'WARNING: a failover depends on DNS, because this pod has no writable /etc/hosts. Use the hostnames component'
    return
  fi
  for name in $(redis_names) $(sentinel_names); do
    service_variable "$name" HOST
    [ -z "$REPLY" ] || echo "$REPLY $(host_of "$name")"
  done | update_hosts_file
  if find_program getent && [ -n "$REPLY" ]; then
    # The subshell hides the loop from `wait`.
    (follow_dns "$REPLY" &)
  else
    log 'WARNING: this image has no getent, so the pod must be restarted after a Service is recreated'
  fi
}

# follow_dns GETENT: learns what the environment lacks: external names, and Services that were created or recreated later.
follow_dns() {
  local hosts name
  hosts=$(for name in $(redis_names) $(sentinel_names); do host_of "$name" && address_of "$name"; done |
    awk '{ sub(/:[0-9]+$/, "") } /[^0-9.]/ && !/:/ && !seen[$0]++')
  while :; do
    look_up "$1" "$hosts" | update_hosts_file
    sleep 15
  done
}

# look_up GETENT HOSTS: prints ADDRESS HOST for each answer of DNS. With a final dot, a name matches no line of /etc/hosts.
look_up() {
  local host
  for host in $2; do
    echo "host $host"
    "$1" ahosts "$host."
  done | awk '$1 == "host" { host = $2; next } { print $1, host }'
}

# update_hosts_file: reads lines of ADDRESS HOST. A host keeps its address if that is among them, or if it has none there. The
# kubelet's lines stay, and its hostAliases take precedence.
update_hosts_file() {
  local text
  text=$(awk -v mark="$HOSTS_MARK" '
    is_input { if (!($2 in first)) first[$2] = $1; if (($2 in address) && address[$2] == $1) confirmed[$2]; next }
    $0 == mark { is_ours = 1; next }
    is_ours { address[$2] = $1; next }
    { print; sub(/#.*/, ""); for (i = 2; i <= NF; i++) confirmed[$i] }
    END {
      for (host in first) if (!(host in confirmed)) { address[host] = first[host]; changed = 1 }
      print mark
      for (host in address) print address[host], host
      exit !changed
    }' "$SWITCHMASTER_HOSTS_FILE" is_input=1 -) || return 0
  # A mounted file cannot be replaced by a rename.
  printf '%s\n' "$text" >"$SWITCHMASTER_HOSTS_FILE" || log "WARNING: cannot write $SWITCHMASTER_HOSTS_FILE, so a failover depends on DNS"
}
