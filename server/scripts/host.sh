# shellcheck shell=sh
# The platform (core.sh) for any machine. It takes ports, passwords and certificates from the local server's configuration file,
# and a server's name is its address, HOST:PORT.

# The entry point sets the credentials, and use_conf sets the rest.
host_node_user='' host_node_password='' host_sentinel_user='' host_sentinel_password=''
host_address='' host_tls='' host_ca_file='' host_ca_dir='' host_cert_file='' host_key_file=''

# use_conf DEFAULT-PORT: takes the local server's address and its TLS files from the loaded configuration.
# shellcheck disable=SC2034 # the entry points use host_address
use_conf() {
  local host
  conf_value bind '*'
  host=${REPLY%% *}
  host=${host#-}
  case $host in '*' | 0.0.0.0) host=127.0.0.1 ;; '::*' | ::) host=::1 ;; esac
  conf_value port "$1"
  host_address=$host:$REPLY host_tls=''
  conf_value tls-replication && [ "$REPLY" = yes ] || return 0
  host_tls=yes
  conf_value tls-port && host_address=$host:$REPLY
  conf_value tls-ca-cert-file
  host_ca_file=$REPLY
  conf_value tls-ca-cert-dir
  host_ca_dir=$REPLY
  conf_value tls-client-cert-file || conf_value tls-cert-file
  host_cert_file=$REPLY
  conf_value tls-client-key-file || conf_value tls-key-file
  host_key_file=$REPLY
}

# shellcheck disable=SC2034 # for the hook and its listener
NO_CLI='the failover hook does not run, because neither redis-cli nor valkey-cli is on the PATH. Set SWITCHMASTER_CLI'

# use_sentinel_conf: also takes the credentials from a sentinel's loaded configuration, and sends the output to its log.
use_sentinel_conf() {
  use_conf 26379
  if conf_value logfile && [ -w "$REPLY" ]; then exec >>"$REPLY" 2>&1; fi
  conf_value auth-user && host_node_user=$REPLY
  conf_value auth-pass && host_node_password=$REPLY
  conf_value sentinel-user && host_sentinel_user=$REPLY
  conf_value sentinel-pass || conf_value requirepass
  host_sentinel_password=$REPLY
}

# ask_as USER PASSWORD ADDRESS [COMMAND...]
ask_as() {
  local user="$1" password="$2" address="$3"
  shift 3
  [ -z "$user" ] || set -- --user "$user" "$@"
  [ -z "$host_tls" ] || set -- --tls ${host_ca_file:+--cacert "$host_ca_file"} ${host_ca_dir:+--cacertdir "$host_ca_dir"} \
    ${host_cert_file:+--cert "$host_cert_file" --key "$host_key_file"} "$@"
  run_cli_checked "$password" "${address%:*}" "${address##*:}" "$@"
}

ask_node() { ask_as "$host_node_user" "$host_node_password" "$@"; }
ask_sentinel() { ask_as "$host_sentinel_user" "$host_sentinel_password" "$@"; }
