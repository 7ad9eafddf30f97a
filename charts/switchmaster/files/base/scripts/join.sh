# shellcheck shell=sh
# Another cluster, of whatever making, that this one joins while programs move over. A sentinel without a past starts with the
# master that is there; from then on the servers of both are one cluster, and so are the sentinels.

check_join() {
  joined=$(setting join '')
  { [ -z "$joined" ] || { [ "${joined%:*}" != "$joined" ] && whole_number "${joined##*:}"; }; } ||
    refuse "the setting join is '$joined'. Set it to the host and port of a sentinel of the cluster to join, or of its master if it has no Sentinel, such as redis.old:26379."
}

# joined_fact: prints the fact (gather.sh) of the sentinel at the address in the setting join. If a master without Sentinel is there,
# it prints that master as if a sentinel had reported it at epoch 0, so that any failover of this cluster takes precedence.
joined_fact() {
  joined=$(setting join '')
  [ -n "$joined" ] || return 0
  fact=$(whom_it_names joined with_password sentinel-password "${joined%:*}" "${joined##*:}")
  case $fact in
    'sentinel joined names '*) ;;
    *) [ "$(ask_joined ROLE | head -n 1)" != master ] || fact=$(standalone_fact) ;;
  esac
  echo "$fact"
}

# ask_joined COMMAND...: prints the reply of the Redis server at the address in joined.
ask_joined() { with_password password "${joined%:*}" "${joined##*:}" "$@"; }

# standalone_fact: prints the fact for a master without Sentinel, under the address that it will announce as a replica. Sentinels
# that knew it under two addresses could make it a replica of itself.
standalone_fact() {
  ask_joined CONFIG GET 'replica-announce-*' | awk -v host="${joined%:*}" -v port="${joined##*:}" '
    field == "replica-announce-ip" && $0 != "" { host = $0 }
    field == "replica-announce-port" && $0 > 0 { port = $0 }
    { field = $0 }
    END { print "sentinel joined", (NR ? "names " host ":" port " 0" : "silent") }'
}
