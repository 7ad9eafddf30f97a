# shellcheck shell=sh
# A cluster that is used from outside: the settings redis-0-external and so on say what its pods announce instead of the addresses of
# their Services, which lead nowhere out there.

# check_external: all or none, and never without passwords, which are all that guards the data then.
check_external() {
  [ -n "$(cat "$CONFIG_DIR"/*-external 2>/dev/null)" ] || return 0
  for name in $(redis_names) $(sentinel_names); do
    external=$(setting "$name-external" '')
    host=${external%:*}
    # Services that have no pod yet are there to be scaled up to.
    if [ -z "$external" ] && [ "$name" != "$SELF" ] && is_spare "$name"; then continue; fi
    if [ -z "$host" ] || [ "$host" = "$external" ] || ! whole_number "${external##*:}"; then
      refuse "the setting $name-external is '$external'. Set it for all pods or for none, as an address and a port such as 203.0.113.10:6379."
    fi
    case $host in
      *:*) ;;
      *[!0-9.]*) [ "$ANNOUNCE" = hostnames ] || refuse "the setting $name-external is '$external'. A host name requires the hostnames component." ;;
    esac
  done
  for key in password sentinel-password; do
    [ -n "$(read_secret "$key")" ] || refuse "the *-external settings expose the cluster, but the Secret redis-auth has an empty $key. Set a password."
  done
}

# known_otherwise ADDRESS: says so where it leads to one of the pods, and none of them announces it here, because the settings have
# changed since the others started. Sentinels that knew one server by two addresses would make it a replica of itself.
known_otherwise() {
  [ -z "$(name_of "$1")" ] || return 1
  there=$(own_run_id with_password password "${1%:*}" "${1##*:}")
  for name in $(redis_names); do
    if [ "$1" = "$(host_of "$name"):$(port_of "$name")" ] || { [ -n "$there" ] && [ "$there" = "$(own_run_id ask_redis "$name")" ]; }; then
      echo "the running pods know $name as $1, but its address is now $(address_of "$name"): hibernate the cluster, then wake it"
      return 0
    fi
  done
  return 1
}
