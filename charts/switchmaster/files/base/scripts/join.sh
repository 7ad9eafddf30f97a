# shellcheck shell=sh
# Another cluster, of whatever making, that this one joins while programs move over. A sentinel without a past starts with the
# master that is there; from then on the servers of both are one cluster, and so are the sentinels.

check_join() {
  joined=$(setting join '')
  { [ -z "$joined" ] || { [ "${joined%:*}" != "$joined" ] && whole_number "${joined##*:}"; }; } ||
    refuse "the setting join is '$joined'. Set it to the host and port of a sentinel of the cluster to join, such as redis.old:26379."
}

# joined_fact: what a sentinel there says, as gather.sh has it.
joined_fact() {
  joined=$(setting join '')
  [ -z "$joined" ] || whom_it_names joined with_password sentinel-password "${joined%:*}" "${joined##*:}"
}
